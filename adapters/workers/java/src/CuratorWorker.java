import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.utils.ZKPaths;

/** Curator's InterProcessMutex. The session begins with the first acquire, and Curator replaces one that expires. */
final class CuratorWorker extends Worker {
    private final Map<String, Mutex> mutexes = new HashMap<>(); // each has its hold count
    private CuratorFramework curator;

    private static final class Mutex extends InterProcessMutex {
        Mutex(CuratorFramework curator, String name) {
            super(curator, "/locks/" + name);
        }

        /** The sequence number of our znode grows from holder to holder, because the parent is persistent. */
        long token() {
            return Long.parseLong(getLockPath().replaceFirst(".*-", "")) + 1;
        }
    }

    public static void main(String[] args) throws Exception {
        new CuratorWorker().serve();
    }

    private void open() throws InterruptedException {
        curator = CuratorFrameworkFactory.builder()
                .connectString(NODES)
                .ensembleTracker(false) // it would go around Lockstep's proxies
                .sessionTimeoutMs((int) Math.min(TTL, DAY))
                .retryPolicy(new RetryForever(100))
                .build();
        curator.getConnectionStateListenable().addListener((client, state) -> {
            switch (state) {
                case SUSPENDED -> tell("doubt", "");
                case RECONNECTED -> tell("renewed", "valid=unknown");
                case LOST -> tell("lost", "");
                default -> { }
            }
        });
        curator.start();
        curator.blockUntilConnected();
    }

    @Override
    void prepare() throws Exception {
        open();
        for (String name : env("LOCKS", "").lines().toList()) {
            ZKPaths.mkdirs(curator.getZookeeperClient().getZooKeeper(), "/locks/" + name);
        }
        // Load the classes that a waiter needs.
        Mutex holder = new Mutex(curator, SPARE_LOCK);
        holder.acquire();
        new Mutex(curator, SPARE_LOCK).acquire(1, TimeUnit.MILLISECONDS);
        holder.release();
        close();
    }

    @Override
    Grant acquire(String name, long wait) throws Exception {
        if (curator == null) {
            open();
        }
        Mutex mutex = mutexes.computeIfAbsent(name, key -> new Mutex(curator, key));
        if (!mutex.acquire(wait, TimeUnit.MILLISECONDS)) {
            return null;
        }
        return new Grant(() -> {
            mutex.release(); // does not tell whether the znode was still there
            return true;
        }, "valid=unknown token=" + mutex.token());
    }

    @Override
    void close() {
        if (curator != null) {
            curator.close();
            curator = null;
            mutexes.clear();
        }
    }
}
