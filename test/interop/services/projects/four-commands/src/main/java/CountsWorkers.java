/** Prints the number of its workers. */
public class CountsWorkers {
    public static void main(String[] args) throws Exception {
        Words.submit((conf, word) -> "workers=" + conf.get("topology.workers"));
    }
}
