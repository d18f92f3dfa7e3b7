/** Names a file by its path on the author's machine. */
public class MissesFile {
    public static void main(String[] args) throws Exception {
        new java.io.FileReader("/author/data/words.txt").close();
    }
}
