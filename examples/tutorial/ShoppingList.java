// SPDX-License-Identifier: Apache-2.0
// snippet: tutorial
import org.crdt4j.document.*;
import org.crdt4j.net.node.*;
import org.crdt4j.net.storage.*;
import org.crdt4j.replica.*;

record Item(boolean bought, @MergeAs(Kind.COUNTER) int wanted) {}

void main(String[] arguments) {
    String name = arguments[0];
    try (var replica = Replica.builder(name)
                    .storage(DurableStorage.open(Path.of("data", name)))
                    .open();
            var node = GossipNode.builder(replica)
                    .cluster("shopping-list")
                    .listen("127.0.0.1", Integer.parseInt(arguments[1]))
                    .seeds(List.of(arguments).subList(2, arguments.length))
                    .start()) {
        IO.println(name + " listens on " + node.address());
        var items = replica.table("item", String.class, Item.class);
        items.onChange(
                all -> IO.println("the list: " + all),
                (thing, change) -> IO.println(thing + ": " + change.after().map(Item::toString).orElse("removed")));
        for (String line; (line = IO.readln()) != null && !line.equals("quit"); ) {
            run(items, line.strip().split(" ", 2));
        }
    }
}

void run(ReplicatedTable<String, Item> items, String[] words) {
    switch (words.length == 2 && !words[1].contains("/") ? words[0] : "") {
        case "add" -> {
            var item = items.at(words[1]);
            if (!item.create(new Item(false, 1))) {
                item.update(it -> new Item(it.bought(), it.wanted() + 1));
            }
        }
        case "buy" -> items.at(words[1]).update(it -> new Item(true, it.wanted()));
        case "remove" -> items.at(words[1]).delete();
        default -> IO.println(items.snapshot() + "; type add THING, buy THING, remove THING or quit");
    }
}
// end
