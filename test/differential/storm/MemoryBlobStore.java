import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.Subject;
import org.apache.storm.blobstore.AtomicOutputStream;
import org.apache.storm.blobstore.BlobStore;
import org.apache.storm.blobstore.InputStreamWithMeta;
import org.apache.storm.generated.KeyNotFoundException;
import org.apache.storm.generated.ReadableBlobMeta;
import org.apache.storm.generated.SettableBlobMeta;
import org.apache.storm.nimbus.ILeaderElector;
import org.apache.storm.nimbus.NimbusInfo;

/**
 * Keeps the code of the topologies in memory. In local mode each download opens Storm's own store again, with connections to ZooKeeper
 * and a cleanup of its folders. That is much of a run's work, and a submission at the same moment may fail.
 */
public final class MemoryBlobStore extends BlobStore {
    private record Blob(byte[] bytes, SettableBlobMeta meta, long version) {}

    private static final Map<String, Blob> BLOBS = new ConcurrentHashMap<>();
    private static final AtomicLong LAST_VERSION = new AtomicLong();

    @Override
    public AtomicOutputStream createBlob(String key, SettableBlobMeta meta, Subject who) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        return new AtomicOutputStream() {
            @Override
            public void write(int value) {
                bytes.write(value);
            }

            @Override
            public void close() {
                BLOBS.put(key, new Blob(bytes.toByteArray(), meta, LAST_VERSION.incrementAndGet()));
            }

            @Override
            public void cancel() {}
        };
    }

    @Override
    public AtomicOutputStream updateBlob(String key, Subject who) throws KeyNotFoundException {
        return createBlob(key, find(key).meta, who);
    }

    @Override
    public InputStreamWithMeta getBlob(String key, Subject who) throws KeyNotFoundException {
        Blob blob = find(key);
        ByteArrayInputStream bytes = new ByteArrayInputStream(blob.bytes);
        return new InputStreamWithMeta() {
            @Override
            public int read() {
                return bytes.read();
            }

            @Override
            public long getVersion() {
                return blob.version;
            }

            @Override
            public long getFileLength() {
                return blob.bytes.length;
            }
        };
    }

    @Override
    public ReadableBlobMeta getBlobMeta(String key, Subject who) throws KeyNotFoundException {
        Blob blob = find(key);
        return new ReadableBlobMeta(blob.meta, blob.version);
    }

    @Override
    public void setBlobMeta(String key, SettableBlobMeta meta, Subject who) throws KeyNotFoundException {
        Blob blob = find(key);
        BLOBS.put(key, new Blob(blob.bytes, meta, blob.version));
    }

    @Override
    public void deleteBlob(String key, Subject who) {
        BLOBS.remove(key);
    }

    @Override
    public Iterator<String> listKeys() {
        return BLOBS.keySet().iterator();
    }

    @Override
    public int getBlobReplication(String key, Subject who) {
        return 1;
    }

    @Override
    public int updateBlobReplication(String key, int replication, Subject who) {
        return 1;
    }

    @Override
    public void prepare(Map<String, Object> conf, String baseDir, NimbusInfo nimbus, ILeaderElector elector) {}

    @Override
    public void setLeaderElector(ILeaderElector elector) {}

    @Override
    public void shutdown() {}

    private static Blob find(String key) throws KeyNotFoundException {
        Blob blob = BLOBS.get(key);
        if (blob == null) throw new KeyNotFoundException(key);
        return blob;
    }
}
