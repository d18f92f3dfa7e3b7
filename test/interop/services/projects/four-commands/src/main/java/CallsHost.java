/** Connects to another machine. */
public class CallsHost {
    public static void main(String[] args) throws Exception {
        new java.net.Socket("far.invalid", 7000).close();
    }
}
