// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/** Starts Spark in this process, on the loopback address. */
final class LocalSpark {

    private LocalSpark() {}

    static JavaSparkContext start() {
        JavaSparkContext spark = new JavaSparkContext(new SparkConf()
                .setAppName("stock")
                .setMaster("local[2]")
                .set("spark.driver.host", "127.0.0.1")
                .set("spark.ui.enabled", "false"));
        spark.setLogLevel("WARN");
        return spark;
    }
}
