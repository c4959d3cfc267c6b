// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc.testing;

import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A private PostgreSQL in a temporary directory, on a free port of the loopback interface, for tests and benchmarks. It needs only the JDK and
 * the driver. The programs are looked for in {@code POSTGRES_BIN}, on the path, and where packages put them.
 */
public final class PostgresCluster implements AutoCloseable {
    /** Why a test was skipped. */
    public static final String MISSING = "PostgreSQL was NOT tested: install its server, or set POSTGRES_BIN";

    private static final String USER = "crdt";
    private static final Optional<Path> BIN = findPrograms();
    private static final AtomicInteger SCHEMAS = new AtomicInteger();
    private static PostgresCluster shared;

    private final Path home;
    private final String password;
    private final int port = freePort();
    private final List<String> settings;
    private final Thread atExit = new Thread(this::destroy);
    private final List<Process> poolers = new ArrayList<>();

    private PostgresCluster(String password, List<String> settings) {
        this.password = password;
        this.settings = settings;
        home = unchecked(() -> Files.createTempDirectory("crdt4j-postgres"));
        Runtime.getRuntime().addShutdownHook(atExit);
        if (isRoot()) {
            run(List.of("chown", "nobody", home.toString()));
        }
    }

    /** Returns whether the programs of the server are installed. */
    public static boolean isInstalled() {
        return BIN.isPresent();
    }

    /** Returns the cluster that the tests of this process share. It does not wait for the disk, and ends with the process. */
    public static synchronized PostgresCluster shared() {
        if (shared == null) {
            shared = start("fsync=off");
        }
        return shared;
    }

    /** Creates and starts a cluster, with settings such as {@code fsync=off}. */
    public static PostgresCluster start(String... settings) {
        PostgresCluster cluster = new PostgresCluster(UUID.randomUUID().toString(), List.of(settings));
        Path secret = cluster.write("password", cluster.password);
        // Ordered by a language where there is ICU, as most databases are. Small segments make a cluster cheap to
        // create and copy.
        List<String> initdb = List.of(
                "-D",
                cluster.data(),
                "-U",
                USER,
                "--pwfile=" + secret,
                "-A",
                "md5",
                "-E",
                "UTF8",
                "--locale=C",
                "--no-sync",
                "--wal-segsize=1");
        try {
            cluster.program("initdb", concat(initdb, List.of("--locale-provider=icu", "--icu-locale=en")));
        } catch (IllegalStateException noIcu) {
            cluster.program("initdb", initdb);
        }
        cluster.restart();
        return cluster;
    }

    /** Returns the address as {@code host:port}. */
    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Creates an empty schema, and returns a JDBC URL for it that has the user and the password. More options can follow an {@code &}. */
    public String newSchema() {
        String schema = "s" + SCHEMAS.incrementAndGet();
        execute(url(), "create schema " + schema);
        return url() + "&currentSchema=" + schema;
    }

    /** Runs SQL on a connection of its own. */
    public static void execute(String url, String sql) {
        unchecked(() -> {
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                return statement.execute(sql);
            }
        });
    }

    /** Changes a setting that needs no restart, and waits until new connections have it. Copies of the cluster inherit it. */
    public void configure(String name, String value) {
        String url = url();
        execute(url, "alter system set " + name + " = '" + value + "'");
        execute(url, "select pg_reload_conf()");
        await("current_setting('" + name + "') = '" + value + "'");
        execute(url, "checkpoint"); // the process that does this also tells the others whether to wait for a standby
    }

    /** Waits until a condition in SQL is true on this server, with a limit of minutes. */
    public void await(String condition) {
        for (long start = System.nanoTime(); !holds(condition); LockSupport.parkNanos(20_000_000)) {
            if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(2)) {
                throw new IllegalStateException("PostgreSQL has not reached " + condition);
            }
        }
    }

    private boolean holds(String condition) {
        return unchecked(() -> {
            try (Connection connection = DriverManager.getConnection(url());
                    Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("select " + condition)) {
                return row.next() && row.getBoolean(1);
            }
        });
    }

    private String url() {
        return "jdbc:postgresql://" + address() + "/postgres?sslmode=disable&user=" + USER + "&password=" + password;
    }

    /** Ends the server at once, without a checkpoint. */
    public void crash() {
        program("pg_ctl", List.of("-D", data(), "-m", "immediate", "-w", "stop"));
    }

    /** Starts the server after {@link #crash}, and waits until it has recovered. */
    public void restart() {
        restart("unlimited");
    }

    /** Starts the server so that no file can grow beyond a size, as on a full disk. */
    public void restartWithFilesUpTo(int megabytes) {
        restart(String.valueOf(megabytes * 2048));
    }

    private void restart(String blocks) {
        List<String> all = concat(
                List.of(
                        "listen_addresses=127.0.0.1",
                        "port=" + port,
                        "unix_socket_directories=",
                        "shared_buffers=32MB"),
                settings);
        String options = all.stream().map(each -> "-c " + each).collect(Collectors.joining(" "));
        String log = home.resolve("server.log").toString();
        run(asOwner(List.of(
                "sh",
                "-c",
                "ulimit -f \"$0\" && exec \"$@\"",
                blocks,
                bin("pg_ctl"),
                "-D",
                data(),
                "-l",
                log,
                "-o",
                options,
                "-t",
                "300",
                "-w",
                "start")));
    }

    /** Copies the running cluster, as an image of its disk would, and starts the copy. */
    public PostgresCluster copy() {
        return copy(List.of());
    }

    /** Starts a standby that follows this cluster. */
    public PostgresCluster standby() {
        return copy(List.of("--write-recovery-conf"));
    }

    private PostgresCluster copy(List<String> options) {
        PostgresCluster copy = new PostgresCluster(password, settings);
        client(
                "pg_basebackup",
                concat(List.of("-D", copy.data(), "--checkpoint=fast", "--no-sync", "--no-manifest"), options));
        copy.restart();
        return copy;
    }

    /** Makes this standby a primary. */
    public void promote() {
        program("pg_ctl", List.of("-D", data(), "-t", "300", "-w", "promote"));
    }

    /** Runs a program such as {@code pg_dump} against this cluster, in the directory of the cluster. */
    public void client(String name, List<String> arguments) {
        program(name, concat(List.of("-h", "127.0.0.1", "-p", String.valueOf(port), "-U", USER), arguments));
    }

    /** Returns whether PgBouncer is installed. */
    public static boolean hasPgBouncer() {
        return findPgBouncer().isPresent();
    }

    /** Starts a PgBouncer in transaction mode, which ends with the cluster. Returns the URL of {@link #newSchema} for going through it. */
    public String pgBouncer(String url) {
        int front = freePort();
        String schema = url.substring(url.lastIndexOf('=') + 1);
        Path users = write("users-" + front, "\"" + USER + "\" \"" + password + "\"\n");
        Path config = write("pgbouncer-" + front, """
                [databases]
                postgres = host=127.0.0.1 port=%s connect_query='set search_path = %s'
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %s
                unix_socket_dir =
                auth_type = md5
                auth_file = %s
                pool_mode = transaction
                default_pool_size = 3
                server_round_robin = 1
                ignore_startup_parameters = extra_float_digits, search_path
                """.formatted(port, schema, front, users));
        Process pooler = unchecked(
                () -> process(asOwner(List.of(findPgBouncer().orElseThrow().toString(), config.toString())))
                        .redirectOutput(home.resolve("pgbouncer.log").toFile())
                        .start());
        poolers.add(pooler);
        String through = url.replace(address(), "127.0.0.1:" + front);
        for (long start = System.nanoTime(); ; LockSupport.parkNanos(20_000_000)) {
            try {
                execute(through, "select 1");
                return through;
            } catch (IllegalStateException notYet) {
                if (!pooler.isAlive() || System.nanoTime() - start > TimeUnit.MINUTES.toNanos(2)) {
                    throw notYet;
                }
            }
        }
    }

    /** Stops the server and deletes its files. */
    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(atExit);
        destroy();
    }

    private void destroy() {
        poolers.forEach(Process::destroyForcibly);
        if (Files.exists(Path.of(data(), "postmaster.pid"))) {
            crash();
        }
        unchecked(() -> {
            try (Stream<Path> files = Files.walk(home)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
            return home;
        });
    }

    private String data() {
        return home.resolve("data").toString();
    }

    private Path write(String name, String content) {
        Path file = unchecked(() -> Files.writeString(home.resolve(name), content));
        unchecked(() -> Files.setOwner(file, Files.getOwner(home)));
        return file;
    }

    private void program(String name, List<String> arguments) {
        run(asOwner(concat(List.of(bin(name)), arguments)));
    }

    private ProcessBuilder process(List<String> command) {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().putAll(Map.of("PGPASSWORD", password, "HOME", home.toString(), "LC_ALL", "C"));
        return builder;
    }

    private void run(List<String> command) {
        Path output = home.resolve("output");
        int status = unchecked(
                () -> process(command).redirectOutput(output.toFile()).start().waitFor());
        if (status != 0) {
            throw new IllegalStateException(command + " has failed:\n" + unchecked(() -> Files.readString(output)));
        }
    }

    /** PostgreSQL refuses to run as root. */
    private static List<String> asOwner(List<String> command) {
        return isRoot()
                ? concat(List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"), command)
                : command;
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    private static String bin(String name) {
        return BIN.orElseThrow(() -> new IllegalStateException(MISSING))
                .resolve(name)
                .toString();
    }

    private static Optional<Path> findPrograms() {
        List<Path> places = new ArrayList<>(directories("POSTGRES_BIN"));
        places.addAll(directories("PATH"));
        for (int version = 30; version >= 14; version--) {
            for (String place : List.of("/usr/lib/postgresql/", "/usr/pgsql-", "/opt/homebrew/opt/postgresql@")) {
                places.add(Path.of(place + version, "bin"));
            }
        }
        return places.stream()
                .filter(place -> Stream.of("postgres", "initdb", "pg_ctl", "pg_basebackup")
                        .allMatch(name -> Files.isExecutable(place.resolve(name))))
                .findFirst();
    }

    private static Optional<Path> findPgBouncer() {
        return concat(directories("PATH"), List.of(Path.of("/usr/sbin"))).stream()
                .map(place -> place.resolve("pgbouncer"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static List<Path> directories(String variable) {
        return Stream.of(System.getenv().getOrDefault(variable, "").split(File.pathSeparator))
                .filter(each -> !each.isEmpty())
                .map(each -> Path.of(each).toAbsolutePath())
                .toList();
    }

    private static int freePort() {
        return unchecked(() -> {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            }
        });
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static <T> T unchecked(Callable<T> code) {
        try {
            return code.call();
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
