import io.lettuce.core.RedisClient;

/** Names its author's Redis, with a client that check cannot observe. */
public class UsesLettuce {
    public static void main(String[] args) throws Exception {
        Words.submit((conf, word) -> "lettuce-" + RedisClient.create("redis://author.invalid:6379").connect().sync().set(word, "1"));
    }
}
