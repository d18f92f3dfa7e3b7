/** Reads an argument. */
public class NeedsArgument {
    public static void main(String[] args) throws Exception {
        System.out.println(args[0]);
    }
}
