// For jstorm-core 2.2.1, whose Values has a constructor for strings.
import backtype.storm.tuple.Values;

class Strings {
    public static void main(String[] args) {
        System.out.println("values: " + new Values("a", "b"));
    }
}
