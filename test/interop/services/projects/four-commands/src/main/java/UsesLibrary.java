/** Needs a library that the pom lacks. */
public class UsesLibrary {
    public static void main(String[] args) throws Exception {
        Words.submit((conf, word) -> org.json.JSONObject.quote(word).length() + "-long");
    }
}
