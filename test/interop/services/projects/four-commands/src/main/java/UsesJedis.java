import redis.clients.jedis.Jedis;

/** Names its author's Redis. */
public class UsesJedis {
    public static void main(String[] args) throws Exception {
        Words.submit((conf, word) -> {
            try (Jedis jedis = new Jedis("author.invalid", 6380)) {
                return "jedis-" + jedis.set(word, "1");
            }
        });
    }
}
