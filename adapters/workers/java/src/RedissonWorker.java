import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** Redisson's RLock on one Redis server. */
final class RedissonWorker extends Worker {
    private static final boolean WATCHDOG = Boolean.parseBoolean(env("OPTION_WATCHDOG", "true"));
    private static final String ADDRESS = "redis://" + NODES.split(",")[0];

    private RedissonClient redisson;

    public static void main(String[] args) throws Exception {
        new RedissonWorker().serve();
    }

    @Override
    void prepare() throws InterruptedException {
        warmUp();
        Config config = new Config().setLockWatchdogTimeout(TTL);
        config.useSingleServer().setAddress(ADDRESS).setTimeout(NODE_TIMEOUT);
        redisson = Redisson.create(config);
    }

    /** Loads the classes and scripts for waiting, renewing and a refused unlock, with a client of its own. */
    private static void warmUp() throws InterruptedException {
        Config config = new Config().setLockWatchdogTimeout(300).setNettyThreads(1);
        config.useSingleServer().setAddress(ADDRESS).setConnectionMinimumIdleSize(1);
        RedissonClient client = Redisson.create(config);
        RLock lock = client.getLock(SPARE_LOCK);
        long anotherThread = Long.MAX_VALUE;
        lock.lockAsync(anotherThread).toCompletableFuture().join();
        lock.tryLock(300, TimeUnit.MILLISECONDS);
        unlock(lock);
        client.shutdown(0, 1, TimeUnit.SECONDS);
    }

    @Override
    Grant acquire(String name, long wait) throws InterruptedException {
        RLock lock = redisson.getLock(name);
        // The watchdog's timer outlives an unlock: that of Lockstep's warm-up would renew the first real lock early.
        long leaseTime = WATCHDOG && !name.startsWith("warm-up-") ? -1 : TTL;
        if (wait == FOREVER) {
            lock.lock(leaseTime, TimeUnit.MILLISECONDS);
        } else if (!lock.tryLock(wait, leaseTime, TimeUnit.MILLISECONDS)) {
            return null;
        }
        return new Grant(() -> unlock(lock), WATCHDOG ? "valid=unknown" : "");
    }

    private static boolean unlock(RLock lock) {
        try {
            lock.unlock();
            return true;
        } catch (IllegalMonitorStateException e) {
            return false;
        }
    }
}
