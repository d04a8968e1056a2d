import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** PostgreSQL's session-level advisory locks on one JDBC connection, which is replaced after an error. */
final class AdvisoryWorker extends Worker {
    private static final String LOCK_NOT_AVAILABLE = "55P03";

    private Connection connection;

    public static void main(String[] args) throws Exception {
        new AdvisoryWorker().serve();
    }

    private void connect(int timeout) throws SQLException {
        // PgBouncer before 1.21 cannot pool named prepared statements.
        connection = DriverManager.getConnection("jdbc:postgresql://" + NODES.split(",")[0]
                + "/postgres?user=lockstep&prepareThreshold=0&loginTimeout=" + timeout / 1000.0);
        connection.setNetworkTimeout(Runnable::run, NODE_TIMEOUT);
    }

    @Override
    void prepare() throws SQLException {
        connect(0);
        // Load the driver's classes, without taking a lock that a pooled session could keep.
        select("SELECT hashtext(?) IS NULL", "warm-up");
    }

    @Override
    Grant acquire(String name, long wait) throws SQLException {
        // The server gives up before the socket does. The setting is local to this statement's transaction.
        long timeout = Math.min(wait, NODE_TIMEOUT - NODE_TIMEOUT / 10);
        String sql = wait == 0 ? "SELECT pg_try_advisory_lock(hashtext(?))"
                : "SELECT true, pg_advisory_lock(hashtext(?)) FROM set_config('lock_timeout', '" + timeout + "', true)";
        if (!select(sql, name)) {
            return null;
        }
        return new Grant(() -> select("SELECT pg_advisory_unlock(hashtext(?))", name), "valid=forever");
    }

    /** Returns the first column, or false after lock_timeout. */
    private boolean select(String sql, String name) throws SQLException {
        if (connection.isClosed()) {
            connect(NODE_TIMEOUT);
        }
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, name);
            try (ResultSet row = statement.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        } catch (SQLException e) {
            if (LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                return false;
            }
            connection.close();
            tell("lost", ""); // all locks end with the session
            throw e;
        }
    }
}
