import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.jdbc.core.JdbcTemplate;

/** ShedLock's JdbcTemplateLockProvider on PostgreSQL, with a HikariCP pool. */
final class ShedLockWorker extends Worker {
    private static final boolean DB_TIME = env("OPTION_NAME", "").equals("shedlock-db-time");
    private static final Duration AT_MOST = Duration.ofMillis(TTL);
    private static final Duration AT_LEAST = Duration.ofMillis(millis(env("OPTION_AT_LEAST", "0")));
    /** Runs on each new connection, since the database may come back empty. IF NOT EXISTS fails in a race. */
    private static final String CREATE_TABLE = """
            DO $$ BEGIN
              CREATE TABLE shedlock(name TEXT PRIMARY KEY, lock_until TIMESTAMP NOT NULL,
                                    locked_at TIMESTAMP NOT NULL, locked_by TEXT NOT NULL);
            EXCEPTION WHEN duplicate_table OR duplicate_object OR unique_violation THEN NULL;
            END $$""";

    private LockProvider provider;

    public static void main(String[] args) throws Exception {
        new ShedLockWorker().serve();
    }

    @Override
    void prepare() throws Exception {
        HikariDataSource pool = new HikariDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                connection.setNetworkTimeout(Runnable::run, NODE_TIMEOUT); // socketTimeout has whole seconds only
                return connection;
            }
        };
        pool.setJdbcUrl("jdbc:postgresql://" + NODES.split(",")[0] + "/postgres?user=lockstep&prepareThreshold=0");
        pool.setConnectionInitSql(CREATE_TABLE);
        pool.setMaximumPoolSize(1); // there is one thread
        pool.setInitializationFailTimeout(60_000); // a cold JVM is slow
        pool.setConnectionTimeout(Math.max(NODE_TIMEOUT, 250)); // HikariCP's minimum
        pool.setValidationTimeout(Math.max(NODE_TIMEOUT, 250));

        var builder = JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(new JdbcTemplate(pool))
                .withLockedByValue(CLIENT);
        provider = new JdbcTemplateLockProvider((DB_TIME ? builder.usingDbTime() : builder).build());

        // Load the classes of INSERT, UPDATE, extend and unlock.
        Grant grant = acquire(SPARE_LOCK, 0);
        acquire(SPARE_LOCK, 0);
        if (grant != null) { // a worker that has crashed may have left it locked
            grant.lease().extend();
            grant.lease().release();
        }
    }

    @Override
    Grant acquire(String name, long wait) {
        boolean isWarmUp = name.startsWith("warm-up-") && !name.equals(SPARE_LOCK);
        LockConfiguration configuration = new LockConfiguration(Instant.now(), name, AT_MOST, AT_LEAST);
        return provider.lock(configuration)
                .map(lock -> new Row(lock, configuration.getLockAtLeastUntil()))
                .map(row -> new Grant(isWarmUp ? () -> releaseAndIdle(row) : row, validity(configuration)))
                .orElse(null);
    }

    /** The lease counts from the configuration's creation, however much later the statement is sent. */
    private static String validity(LockConfiguration configuration) {
        long left = Duration.between(Instant.now(), configuration.getLockAtMostUntil()).toMillis();
        return DB_TIME ? "" : "valid=" + Math.max(left, 0) + " clock=wall";
    }

    /** HikariCP does not test a connection for 0.5 s after its use. Lockstep's warm-up must not count as one. */
    private static boolean releaseAndIdle(Row row) throws InterruptedException {
        boolean released = row.release();
        Thread.sleep(500);
        return released;
    }

    private static final class Row implements Lease {
        private final Instant atLeastUntil;
        private Optional<SimpleLock> lock; // each extend uses it up, and a refused one gives no other

        Row(SimpleLock lock, Instant atLeastUntil) {
            this.lock = Optional.of(lock);
            this.atLeastUntil = atLeastUntil;
        }

        @Override
        public boolean extend() {
            // lockAtLeastFor counts from locked_at on the database's clock, but from the last extend on ours.
            long left = Math.min(Math.max(Duration.between(Instant.now(), atLeastUntil).toMillis(), 0), TTL);
            lock = lock.flatMap(held -> held.extend(AT_MOST, DB_TIME ? AT_LEAST : Duration.ofMillis(left)));
            return lock.isPresent();
        }

        @Override
        public boolean release() {
            lock.ifPresent(SimpleLock::unlock); // does not tell whether the row was still ours
            return lock.isPresent();
        }
    }
}
