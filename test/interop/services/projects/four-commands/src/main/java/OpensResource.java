/** Opens a resource as a file. */
public class OpensResource {
    public static void main(String[] args) throws Exception {
        new java.io.FileReader(OpensResource.class.getResource("/tree.txt").getFile()).close();
        Words.submit((conf, word) -> "opened");
    }
}
