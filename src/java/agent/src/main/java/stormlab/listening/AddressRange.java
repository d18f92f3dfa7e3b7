package stormlab.listening;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.storm.shade.io.netty.util.NetUtil;

/** An address, or a range in CIDR notation. IPv4 and IPv6 are distinct, and an IPv4-mapped address counts as IPv4. */
final class AddressRange {
    /** The address, a zone id that is ignored, and the length of the prefix. */
    private static final Pattern NOTATION = Pattern.compile("(?<address>[^%/]+)(?:%[^/]*)?(?:/(?<bits>\\d{1,3}))?");

    /** The prefix of IPv4-mapped IPv6 addresses. Source: RFC 4291, 2.5.5.2. */
    private static final byte[] MAPPED_PREFIX = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    private final byte[] bytes;
    private final int bits;

    private AddressRange(byte[] bytes, int bits) {
        this.bytes = bytes;
        this.bits = bits;
    }

    /** Parses an address or a range. Returns null for anything else, such as a host name. */
    static AddressRange parse(String text) {
        Matcher parts = NOTATION.matcher(text);
        byte[] bytes = parts.matches() ? NetUtil.createByteArrayFromIpAddressString(parts.group("address")) : null;
        if (bytes == null) {
            return null;
        }
        int bits = parts.group("bits") == null ? Byte.SIZE * bytes.length : Integer.parseInt(parts.group("bits"));
        if (bits > Byte.SIZE * bytes.length) {
            return null;
        }
        int mapped = MAPPED_PREFIX.length;
        if (bits >= Byte.SIZE * mapped && Arrays.equals(Arrays.copyOf(bytes, mapped), MAPPED_PREFIX)) {
            return new AddressRange(Arrays.copyOfRange(bytes, mapped, bytes.length), bits - Byte.SIZE * mapped);
        }
        return new AddressRange(bytes, bits);
    }

    /** Returns whether the range contains the address. Java has already converted IPv4-mapped addresses to IPv4. */
    boolean contains(InetAddress address) {
        byte[] other = address.getAddress();
        if (other.length != bytes.length) {
            return false;
        }
        int hostBits = Byte.SIZE * bytes.length - bits;
        BigInteger network = new BigInteger(1, bytes).shiftRight(hostBits);
        return network.equals(new BigInteger(1, other).shiftRight(hostBits));
    }
}
