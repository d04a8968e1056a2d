import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The worker protocol of adapters/worker-protocol.md. All calls run on one thread, which owns the locks. */
abstract class Worker {
    static final long FOREVER = TimeUnit.DAYS.toMillis(36_500);
    static final String CLIENT = env("CLIENT", "client");
    /** For warming up. It leaves out the client's name, which may contain that of a lock. */
    static final String SPARE_LOCK = "warm-up-of-" + CLIENT.hashCode();
    static final String NODES = env("NODES", "");
    static final long TTL = millis(env("TTL_MS", "forever"));
    /** For settings that are an int: no run lasts a day. */
    static final long DAY = TimeUnit.DAYS.toMillis(1);
    static final int NODE_TIMEOUT = (int) Math.min(millis(env("OPTION_NODE_TIMEOUT", "forever")), DAY);

    /** A granted lock. A method returns false if the lock was no longer ours. */
    interface Lease {
        boolean release() throws Exception;

        default boolean extend() throws Exception {
            throw new UnsupportedOperationException("this library has no call that renews a lock");
        }
    }

    /** A lease, and the words that follow its "yes". */
    record Grant(Lease lease, String words) { }

    private final Map<String, Lease> leases = new HashMap<>();
    /** The numbers of the leases that are neither released nor lost. */
    private final Set<String> live = new HashSet<>();

    /** Connects, and does what a long-running application has done already. */
    abstract void prepare() throws Exception;

    /** Waits at most so many milliseconds. Returns null if the lock is refused. */
    abstract Grant acquire(String name, long wait) throws Exception;

    /** Closes the session, if the library has one. */
    void close() throws Exception { }

    /** Writes "EVENT LEASE WORDS" for each lease that is neither released nor lost. */
    final synchronized void tell(String event, String words) {
        live.forEach(number -> System.out.println((event + " " + number + " " + words).strip()));
        if (event.equals("lost")) {
            forgetAll();
        }
    }

    final void serve() throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        thread.execute(() -> {
            try {
                prepare();
                System.out.println("ready");
            } catch (Exception e) {
                System.out.println("error " + describe(e));
                Runtime.getRuntime().halt(2);
            }
        });
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
                .forEach(line -> thread.execute(() -> answer(line.split(" ", 4))));
        thread.shutdown();
        thread.awaitTermination(1, TimeUnit.SECONDS); // an acquire may block for ever
        Runtime.getRuntime().halt(0);
    }

    private void answer(String[] call) {
        try {
            switch (call[0]) {
                case "acquire" -> granted(call[1], acquire(call[3], millis(call[2])));
                case "extend" -> reply(call[1], leases.get(call[2]).extend());
                case "release" -> reply(call[1], ended(call[2]).release());
                case "close" -> {
                    forgetAll();
                    close();
                    reply(call[1], true);
                }
                default -> System.out.println("error unknown call " + call[0]);
            }
        } catch (UnsupportedOperationException | IllegalArgumentException e) {
            System.out.println("error " + describe(e));
        } catch (Exception e) {
            System.out.println(call[1] + " unknown " + describe(e));
        }
    }

    private synchronized void granted(String call, Grant grant) {
        if (grant != null) {
            leases.put(call, grant.lease());
            live.add(call);
        }
        System.out.println(call + (grant == null ? " no" : " yes " + grant.words()).stripTrailing());
    }

    private synchronized Lease ended(String number) {
        live.remove(number);
        return leases.get(number);
    }

    private synchronized void forgetAll() {
        live.clear();
    }

    private static void reply(String call, boolean yes) {
        System.out.println(call + (yes ? " yes" : " no"));
    }

    private static String describe(Exception e) {
        return e.toString().lines().findFirst().orElse("");
    }

    static String env(String name, String otherwise) {
        return System.getenv().getOrDefault("LOCKSTEP_" + name, otherwise);
    }

    static long millis(String text) {
        return text.equals("forever") ? FOREVER : (long) Math.ceil(Double.parseDouble(text));
    }
}
