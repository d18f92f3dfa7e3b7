package stormlab.check;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Observes the writes of Jedis, whose rewritten classes call this class; see private-servers.ts. */
public final class JedisWrites {
    /** The read-only commands. Any other command counts as a write. */
    private static final Pattern READS =
            Pattern.compile("PING|QUIT|SELECT|CLIENT|HELLO|INFO|AUTH|TIME|DBSIZE|MULTI|(UN)?WATCH|KEYS|TYPE"
                    + "|P?TTL|H?M?GET(ALL|BIT|RANGE)?|H?EXISTS|H(KEYS|VALS)|(H|L|STR)LEN|[HSZ]?SCAN"
                    + "|L(RANGE|INDEX)|S(M?ISMEMBER|MEMBERS)|[SZ]CARD"
                    + "|Z(SCORE|(REV)?RANK|(REV)?RANGE(BY\\w+)?)|(Z|PF|BIT)COUNT");

    private JedisWrites() {}

    public static OutputStream getOutputStream(Socket socket) throws IOException {
        return new RedisCommandStream(PrivateServers.openOutput(socket, "redis"), JedisWrites::record);
    }

    /** Records a write as a step. Keys written by a Storm state are excluded, because the state is read directly. */
    private static void record(List<String> words) {
        WatchedTask task = WatchedTask.CURRENT.get();
        if (task == null || READS.matcher(words.get(0).toUpperCase(Locale.ROOT)).matches()) {
            return;
        }
        boolean isOfState = task.isInMapState
                || Arrays.stream(new Throwable().getStackTrace())
                        .anyMatch(frame -> frame.getClassName().contains(".storm.redis.state."));
        if (!isOfState) {
            boolean isRemoval = words.get(0).matches("(?i)DEL|UNLINK|FLUSH.*");
            PrivateServers.recordWrite(task, "Redis", words.size() > 1 ? words.get(1) : null, isRemoval);
            return;
        }
        // MSET has pairs of a key and a value. Any other command of a state has one key, which comes first.
        int stride = words.get(0).equalsIgnoreCase("MSET") ? 2 : words.size();
        for (int at = 1; at < words.size(); at += stride) {
            if (RunStore.get("redis/" + words.get(at)) == null) {
                RunStore.put("redis/" + words.get(at), "");
            }
        }
    }
}
