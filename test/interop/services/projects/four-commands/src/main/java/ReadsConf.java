/** Its bolt fails without the key prefix. */
public class ReadsConf {
    public static void main(String[] args) throws Exception {
        Words.submit((conf, word) -> conf.get("prefix").toString());
    }
}
