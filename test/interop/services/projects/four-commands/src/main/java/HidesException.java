/** Prints the real cause, and fails later. */
public class HidesException {
    public static void main(String[] args) throws Exception {
        try {
            Integer.parseInt("many");
        } catch (NumberFormatException thrown) {
            thrown.printStackTrace();
        }
        throw new IllegalStateException("no number");
    }
}
