// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

public class ThreeMachines {
    /** Counts one visit, and then prints the visits of all machines for each line of its input. The argument is the name of this machine. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        String machine = arguments[0];
        // snippet: three-machines
        var replica = Replica.builder(machine).open(); // "shop-1", "shop-2" or "shop-3"
        var node = GossipNode.builder(replica)
                .listen("0.0.0.0", 7400)
                .seeds("shop-1:7400", "shop-2:7400", "shop-3:7400")
                .secret(System.getenv("SHOP_SECRET").getBytes(UTF_8))
                .start();
        if (node.awaitData(Duration.ofMinutes(5))) {
            replica.counter("visits").increment(); // reaches the other two machines
        }
        // end
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        while (input.readLine() != null) {
            System.out.println(replica.counter("visits").value());
        }
        node.leave();
        replica.close();
    }
}
