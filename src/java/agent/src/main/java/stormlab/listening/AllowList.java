package stormlab.listening;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.storm.shade.net.minidev.json.parser.JSONParser;
import org.apache.storm.shade.net.minidev.json.parser.ParseException;

/** The entries of allow.json that apply to workers: the cluster's hosts, and the clients that may use all services. */
final class AllowList {
    /** Some resolvers map this name to the router, which may forward anyone's traffic. */
    private static final String GATEWAY = "_gateway";

    private final Path file;

    /** The attributes of the file at the last read, used to detect changes. */
    private List<Object> version;

    private List<AddressRange> ranges = Collections.emptyList();
    private Map<String, HostName> names = Collections.emptyMap();

    AllowList(Path file) {
        this.file = file;
    }

    /** Reads the file if it has changed. */
    void reload() {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            List<Object> present =
                    Arrays.asList(attributes.lastModifiedTime(), attributes.size(), attributes.fileKey());
            if (present.equals(version)) {
                return;
            }
            replaceEntries(parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
            version = present;
        } catch (IOException | ParseException | RuntimeException unreadable) {
            // Keep the last valid list, and retry at the next connection.
        }
    }

    boolean allows(InetAddress address) {
        for (AddressRange range : ranges) {
            if (range.contains(address)) {
                return true;
            }
        }
        for (HostName name : names.values()) {
            if (name.has(address)) {
                return true;
            }
        }
        return false;
    }

    /** Starts resolving the host names in the background. */
    void lookUpNames() {
        for (HostName name : names.values()) {
            name.lookUp();
        }
    }

    boolean isLookingUp() {
        for (HostName name : names.values()) {
            if (name.isLookingUp()) {
                return true;
            }
        }
        return false;
    }

    /** Replaces the entries, keeping the resolved addresses of names that remain on the list. */
    private void replaceEntries(List<String> entries) {
        List<AddressRange> newRanges = new ArrayList<>();
        Map<String, HostName> newNames = new HashMap<>();
        for (String entry : entries) {
            AddressRange range = AddressRange.parse(entry);
            if (range != null) {
                newRanges.add(range);
            } else if (!entry.equals(GATEWAY)) {
                newNames.put(entry, names.getOrDefault(entry, new HostName(entry)));
            }
        }
        ranges = newRanges;
        names = newNames;
    }

    /** Throws a RuntimeException if the JSON has another shape. */
    private static List<String> parse(String text) throws ParseException {
        Map<?, ?> root = (Map<?, ?>) new JSONParser(JSONParser.MODE_RFC4627).parse(text);
        List<String> entries = new ArrayList<>();
        for (Object host : getList(root, "hosts")) {
            entries.add(((String) host).trim());
        }
        for (Object item : getList(root, "allow")) {
            Map<?, ?> entry = (Map<?, ?>) item;
            if (!entry.containsKey("services")) {
                entries.add(((String) entry.get("from")).trim());
            }
        }
        return entries;
    }

    private static List<?> getList(Map<?, ?> root, String key) {
        return root.containsKey(key) ? (List<?>) root.get(key) : Collections.emptyList();
    }
}
