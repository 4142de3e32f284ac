package mylog.broker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import proglog.course.broker.Catalogue;
import proglog.course.broker.Layout;

/// A catalogue that prefers the last of equally idle nodes.
final class Directory extends Sessions implements Catalogue {

    private Layout layout;

    Directory(Layout first) {
        layout = first;
    }

    @Override
    public Layout layout() {
        return layout;
    }

    @Override
    Object serve(Call call, long now) {
        if (call.verb().equals("move")) {
            layout = layout.with(call.at(0), call.at(1));
        } else if (call.verb().equals("create") && layout.partitions(call.at(0)).isEmpty()) {
            for (int i = 0; i < call.<Integer>at(1); i++) {
                List<String> used = layout.logs().values().stream().flatMap(List::stream).toList();
                List<String> nodes = new ArrayList<>(layout.nodes().reversed());
                nodes.sort(Comparator.comparing(node -> Collections.frequency(used, node)));
                layout = layout.with(Layout.partition(call.at(0), i), nodes.subList(0, 3));
            }
        }
        return layout;
    }
}
