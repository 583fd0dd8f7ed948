package dev.glomers.checkers.elle;

import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Which transaction must come before which: a directed graph whose edges carry sets of relations. Vertices are the
 * indices of completions in the history. Immutable and stored in arrays: the edges of vertex v are at {@code start(v)}
 * to {@code start(v + 1)}, ordered by target.
 */
public record DependencyGraph(int[] starts, int[] targets, byte[] relations) {

    public boolean isEmpty() {
        return targets.length == 0;
    }

    public int vertices() {
        return starts.length - 1;
    }

    /** The position of this vertex's first edge. The edges end at the start of the next vertex. */
    int start(int vertex) {
        return starts[vertex];
    }

    /** The position of the edge between these two; negative if there is none. */
    int edge(int from, int to) {
        return Arrays.binarySearch(targets, starts[from], starts[from + 1], to);
    }

    int target(int edge) {
        return targets[edge];
    }

    /** The relations of this edge, as a set of bits. */
    int relations(int edge) {
        return relations[edge];
    }

    void forEachTarget(int vertex, int mask, IntConsumer action) {
        for (int edge = starts[vertex]; edge < starts[vertex + 1]; edge++) {
            if ((relations[edge] & mask) != 0) {
                action.accept(targets[edge]);
            }
        }
    }

    /** The subgraph of these vertices, which ascend. They are numbered by their position in the array. */
    DependencyGraph among(int[] chosen) {
        GraphBuilder graph = new GraphBuilder(chosen.length);
        for (int i = 0; i < chosen.length; i++) {
            for (int edge = start(chosen[i]); edge < start(chosen[i] + 1); edge++) {
                int index = Arrays.binarySearch(chosen, targets[edge]);
                if (index >= 0) {
                    graph.link(i, index, relations[edge]);
                }
            }
        }
        return graph.build();
    }
}
