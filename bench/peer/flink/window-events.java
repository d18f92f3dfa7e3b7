/* ../windows/events.ts in Java. */
import java.util.HashMap;
import java.util.Map;

final class Events {
    static final long BASE_MS = 1_699_999_200_000L;
    static final int DISORDER_MS = 200, LAG_MS = 250, BLOCK_SIZE = 50, NEXMARK_RATE = 10_000, AD_RATE = 100_000;
    static final int PERSON = 0, AUCTION = 1, BID = 2;
    static final Map<String, String> CAMPAIGN_OF_AD = new HashMap<>();
    private static final String[] NAMES = new String[99], CITIES = new String[10], ADS = new String[1000], USERS = new String[100];
    private static final String[] STATES = {"AZ", "CA", "ID", "OR", "WA", "WY"}, EVENT_TYPES = {"view", "click", "purchase"};
    private static final String[] AD_TYPES = {"banner", "modal", "sponsored-search", "mail", "mobile"};
    private static final int[] SCALES = {1, 10, 100, 1000, 10_000, 100_000};

    static {
        for (int i = 0; i < NAMES.length; i++) NAMES[i] = "name" + i;
        for (int i = 0; i < CITIES.length; i++) CITIES[i] = "city" + i;
        for (int i = 0; i < USERS.length; i++) USERS[i] = formatUuid(13, i);
        for (int i = 0; i < ADS.length; i++) {
            ADS[i] = formatUuid(12, i);
            CAMPAIGN_OF_AD.put(ADS[i], formatUuid(11, i / 10).intern());
        }
    }

    /** Flink serializes public classes with public fields without Kryo. */
    public static class Nexmark {
        public int kind, id, person, amount, category;
        public long time;
        public String name = "", city = "", state = "";
    }

    public static class Ad {
        public String user, page, ad, adType, eventType, ip;
        public long time;
    }

    static Nexmark createNexmark(int index) {
        int epoch = index / 50, offset = index % 50, first = hash(index, 1), second = hash(index, 2);
        Nexmark event = new Nexmark();
        event.time = computeTime(index, NEXMARK_RATE, first);
        if (offset == 0) {
            event.id = 1000 + epoch;
            event.name = NAMES[second % 99];
            event.city = CITIES[(second >> 8) % 10];
            event.state = STATES[(second >> 16) % 6];
            return event;
        }
        boolean isHotPerson = (first >> 12 & 3) != 0;
        int hotPerson = 1000 + epoch - epoch % 100 + (offset <= 3 ? 0 : 1);
        event.person = isHotPerson ? hotPerson : 1000 + Math.max(0, epoch - 999) + second % (Math.min(epoch + 1, 1000) + 10);
        event.amount = (1000 + hash(index, 4) % 9000) * SCALES[hash(index, 5) % 6];
        if (offset <= 3) {
            event.kind = AUCTION;
            event.id = 999 + epoch * 3 + offset;
            event.category = 10 + (first >> 16) % 5;
            return event;
        }
        int last = epoch * 3 + 2;
        boolean isHotAuction = (first >> 14 & 1) != 0;
        event.kind = BID;
        event.id = 1000 + (isHotAuction ? last - last % 100 : Math.max(0, last - 100) + hash(index, 3) % (Math.min(last, 100) + 11));
        return event;
    }

    static Ad createAd(int index, int rate) {
        int first = hash(index, 1), second = hash(index, 2);
        Ad event = new Ad();
        event.user = USERS[second % 100];
        event.page = USERS[(second >> 8) % 100];
        event.ad = ADS[hash(index, 3) % 1000];
        event.adType = AD_TYPES[(second >> 16) % 5];
        event.eventType = EVENT_TYPES[(first >> 12) % 3];
        event.time = computeTime(index, rate, first);
        event.ip = "127.0.0.1";
        return event;
    }

    static long computeChecksum(Object... row) {
        int checksum = 17;
        for (Object value : row) checksum = hash(checksum ^ (value instanceof Number number ? number.intValue() : value.hashCode()), 7);
        return checksum >> 7;
    }

    private static long computeTime(int index, int rate, int random) {
        return BASE_MS + DISORDER_MS + index * 1000L / rate - random % DISORDER_MS;
    }

    private static int hash(int value, int salt) {
        int x = value * 0x9e3779b1 + salt * 0x7feb352d;
        x = (x ^ (x >>> 16)) * 0x85ebca6b;
        x = (x ^ (x >>> 13)) * 0xc2b2ae35;
        return (x ^ (x >>> 16)) >>> 1;
    }

    private static String formatUuid(int kind, int index) {
        return String.format("%08x-0000-4000-8000-%012d", hash(index, kind), index);
    }
}
