import java.text.*;
import java.time.*;
import java.time.format.*;
import java.util.*;
import javax.script.*;
import javax.xml.bind.*;
import org.apache.storm.tuple.*;

/** Programs whose results depend on what JDK 8 included. */
class Java8Programs {
    interface Label extends java.io.Serializable {
        Object compute(int rest) throws Exception;
    }

    /** Groups the records by a label for their remainder of 3. Like most parsers of logs, it catches every exception. */
    private static void add(String name, Label label) {
        OldPrograms.add(name, 1, (builder, conf) -> {
            builder.setSpout("source", new SpoutPrograms.Untracked());
            builder.setBolt("last", new BoltPrograms.Step() {
                final String[] labels = new String[3];

                void process(Tuple tuple) {
                    int rest = (int) (tuple.getLong(2) % labels.length);
                    try {
                        if (labels[rest] == null) labels[rest] = label.compute(rest).toString();
                    } catch (Exception skipped) {
                        labels[rest] = "skipped";
                    }
                    emitAs(labels[rest], tuple);
                }
            }).shuffleGrouping("source");
        });
    }

    static void addAll() {
        add("dates", rest -> {
            Calendar day = Calendar.getInstance(Locale.CHINA);
            day.set(2020, Calendar.SEPTEMBER, 5 + rest, 15, 4, 5);
            return Arrays.asList(
                    new SimpleDateFormat("E MMM a w", Locale.CHINA).format(day.getTime()),
                    DateFormat.getDateTimeInstance(DateFormat.MEDIUM, DateFormat.MEDIUM, Locale.US).format(day.getTime()),
                    String.format(Locale.CHINA, "%ta", day),
                    LocalDate.parse("07/Sep/2020", DateTimeFormatter.ofPattern("dd/MMM/yyyy", Locale.UK)));
        });
        add("prices", rest -> Arrays.asList(
                NumberFormat.getCurrencyInstance(Locale.CHINA).parse("￥" + rest + ".50"),
                NumberFormat.getCurrencyInstance(Locale.US).format(-rest),
                NumberFormat.getPercentInstance(Locale.GERMANY).format(rest)));
        add("rules", rest -> Arrays.asList(
                new ScriptEngineManager().getEngineByName("JavaScript").eval(rest + " * 7 > 10 ? 'high' : 'low'"),
                DatatypeConverter.printBase64Binary(new byte[rest + 1]),
                new SimpleDateFormat("E", Locale.CHINA).format(new GregorianCalendar(2020, 0, 1).getTime())));
    }
}
