// Three clients use Curator's lock, leader latch and cache. The test kills the ensemble's leader after "working", and then
// creates the file that the second argument names.
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;

public class CuratorRecipes {
  static final int CLIENTS = 3;
  /** Each client takes the lock this often before the kill, and again after it. */
  static final int ROUNDS = 20;
  static final AtomicInteger holders = new AtomicInteger(), overlaps = new AtomicInteger(), increments = new AtomicInteger();
  static final AtomicInteger suspended = new AtomicInteger(), lost = new AtomicInteger();
  static final CountDownLatch working = new CountDownLatch(CLIENTS);

  public static void main(String[] args) throws Exception {
    List<CuratorFramework> clients = new ArrayList<>();
    List<LeaderLatch> latches = new ArrayList<>();
    for (int index = 0; index < CLIENTS; index++) {
      CuratorFramework client = CuratorFrameworkFactory.newClient(args[0], new RetryForever(100));
      client.getConnectionStateListenable().addListener((ignored, state) -> {
        if (state == ConnectionState.SUSPENDED) suspended.incrementAndGet();
        if (state == ConnectionState.LOST) lost.incrementAndGet();
      });
      client.start();
      clients.add(client);
      latches.add(new LeaderLatch(client, "/latch"));
      latches.get(index).start();
      if (index == 0) latches.get(0).await();
    }
    clients.get(0).create().forPath("/counter", "0".getBytes());
    CompletableFuture<String> cached = new CompletableFuture<>();
    CuratorCache cache = CuratorCache.build(clients.get(1), "/result");
    cache.listenable().addListener((type, before, after) -> cached.complete(new String(after.getData())));
    cache.start();

    var pool = Executors.newCachedThreadPool();
    var runs = clients.stream().map(client -> pool.submit(() -> count(client, Path.of(args[1])))).toList();
    working.await();
    System.out.println("working");
    for (var run : runs) run.get();

    latches.get(0).await();
    System.out.println("leaders " + latches.stream().filter(LeaderLatch::hasLeadership).count());
    latches.get(0).close();
    latches.get(2).close();
    latches.get(1).await();
    clients.get(0).create().forPath("/result", clients.get(0).getData().forPath("/counter"));
    System.out.println("missing increments " + (increments.get() - Integer.parseInt(cached.get())));
    System.out.println("overlaps " + overlaps + ", lost sessions " + lost + ", all were suspended " + (suspended.get() >= CLIENTS));
    System.exit(0);
  }

  /** Only the lock protects the counter: the write names no version. */
  static Void count(CuratorFramework client, Path killed) throws Exception {
    InterProcessMutex lock = new InterProcessMutex(client, "/lock");
    for (int round = 1, left = ROUNDS; left > 0; round++) {
      lock.acquire();
      if (holders.incrementAndGet() > 1) overlaps.incrementAndGet();
      int value = Integer.parseInt(new String(client.getData().forPath("/counter")));
      client.setData().forPath("/counter", String.valueOf(value + 1).getBytes());
      increments.incrementAndGet();
      holders.decrementAndGet();
      lock.release();
      if (round == ROUNDS) working.countDown();
      if (Files.exists(killed)) left--;
    }
    return null;
  }
}
