package stormlab.listening;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AllowListTest {
    @TempDir
    Path folder;

    @Test
    void leavesOutThoseWhoMayUseOnlySomeServices() throws IOException {
        AllowList list =
                new AllowList(write("{'allow':[{'from':'192.0.2.1'},{'from':'192.0.2.2','services':['ui']}]}"));
        list.reload();
        assertTrue(list.allows(InetAddress.getByName("192.0.2.1")));
        assertFalse(list.allows(InetAddress.getByName("192.0.2.2")));
    }

    @Test
    void keepsTheLastGoodList() throws IOException {
        InetAddress host = InetAddress.getByName("192.0.2.1");
        AllowList list = new AllowList(write("{'hosts':['192.0.2.1']}"));
        list.reload();
        write("{");
        list.reload();
        assertTrue(list.allows(host));
        write("{}");
        list.reload();
        assertFalse(list.allows(host));
    }

    private Path write(String json) throws IOException {
        return Files.write(folder.resolve("allow.json"), json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}
