package org.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.Socket;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.storm.topology.FailedException;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.trident.tuple.TridentTupleView;
import org.apache.storm.tuple.Fields;

/**
 * The check runs this program to call your Points with a database that fails on command. Do not change it.
 * 检查通过这个程序调用你的 Points，并让数据库在指定的位置出故障。请不要修改。
 */
public class PointsDriver {
    private static final Fields FIELDS = new Fields("customer", "points");

    public static void main(String[] args) throws Exception {
        try (Socket socket = new Socket("127.0.0.1", Integer.parseInt(args[0]))) {
            socket.setTcpNoDelay(true);
            BufferedReader requests = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            Class<?> points = null;
            for (String request = requests.readLine(); request != null; request = requests.readLine()) {
                String[] parts = request.split("\t", -1);
                if (parts[0].equals("lost")) {
                    points = new FreshLoader().loadClass("org.example.Points");
                }
                List<TridentTuple> tuples = new ArrayList<>();
                parseRows(parts[3], (name, row) -> tuples.add(TridentTupleView.createFreshTuple(FIELDS, name, row[0])));
                ScriptedDatabase database = new ScriptedDatabase(parts[4], Integer.parseInt(parts[2]));
                String error = "";
                try {
                    points.getMethod("addBatch", long.class, List.class, Database.class)
                            .invoke(points.getConstructor().newInstance(), Long.parseLong(parts[1]), tuples, database);
                } catch (InvocationTargetException e) {
                    error = database.countdown <= 0 ? "" : e.getCause().toString().replaceAll("\\s+", " ");
                }
                socket.getOutputStream().write((String.join(" ", database.saved) + "\t" + error + "\n").getBytes(UTF_8));
            }
        }
    }

    private static void parseRows(String text, BiConsumer<String, long[]> onRow) throws IOException {
        for (String row : text.isEmpty() ? new String[0] : text.split(" ")) {
            String[] parts = row.split("=", -1);
            long[] numbers = Arrays.stream(parts[1].split(",")).filter(n -> !n.isEmpty()).mapToLong(Long::parseLong).toArray();
            onRow.accept(URLDecoder.decode(parts[0], "UTF-8"), numbers);
        }
    }

    private static String encode(String key) {
        try {
            return URLEncoder.encode(key, "UTF-8");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static class ScriptedDatabase extends Database {
        final List<String> saved = new ArrayList<>();
        final Map<String, long[]> table = new HashMap<>();
        /** Counts down before and after each write. At 0 the database is down. 每次写入前后各减一，减到 0 就出故障。 */
        int countdown;

        ScriptedDatabase(String rows, int countdown) throws IOException {
            parseRows(rows, table::put);
            this.countdown = countdown;
        }

        @Override
        public long[] get(String key) {
            return table.getOrDefault(key, new long[0]).clone();
        }

        @Override
        public void put(String key, long... numbers) {
            countDown();
            table.put(key, numbers.clone());
            saved.add(encode(key) + "=" + Arrays.toString(numbers).replaceAll("[\\[\\] ]", ""));
            countDown();
        }

        private void countDown() {
            if (--countdown <= 0) {
                throw new FailedException("the database is down");
            }
        }
    }

    /** Loads your classes again, so a crash also resets static variables. 重新加载你的类，所以崩溃也会清空静态变量。 */
    static class FreshLoader extends ClassLoader {
        FreshLoader() {
            super(PointsDriver.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.example.") || name.equals(Database.class.getName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                for (int next = file.read(); next >= 0; next = file.read()) {
                    bytes.write(next);
                }
                return defineClass(name, bytes.toByteArray(), 0, bytes.size());
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
