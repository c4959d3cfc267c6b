// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import java.util.List;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.launcher.JavaModuleOptions;
import org.apache.spark.sql.SparkSession;

/** Starts Spark in this process, on the loopback address. */
final class LocalSpark {

    /** The options that spark-submit gives every JVM. */
    static final List<String> JVM_OPTIONS =
            List.of(JavaModuleOptions.defaultModuleOptions().split(" "));

    private LocalSpark() {}

    static JavaSparkContext start() {
        return start("local[2]");
    }

    /** Starts a Spark that tries each task twice. */
    static JavaSparkContext startWithRetries() {
        return start("local[2,2]");
    }

    static SparkSession session() {
        return SparkSession.builder()
                .sparkContext(start().sc())
                .config("spark.sql.shuffle.partitions", 3)
                .getOrCreate();
    }

    private static JavaSparkContext start(String master) {
        JavaSparkContext spark = new JavaSparkContext(new SparkConf()
                .setAppName("stock")
                .setMaster(master)
                .set("spark.driver.host", "127.0.0.1")
                .set("spark.ui.enabled", "false"));
        spark.setLogLevel("WARN");
        return spark;
    }
}
