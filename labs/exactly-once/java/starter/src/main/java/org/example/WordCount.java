package org.example;

import org.apache.storm.trident.Stream;
import org.apache.storm.trident.operation.BaseFunction;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.operation.builtin.Count;
import org.apache.storm.trident.state.StateFactory;
import org.apache.storm.trident.state.map.NonTransactionalMap;
import org.apache.storm.trident.state.map.OpaqueMap;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;

/** You write this file: a word count in Trident. 这个文件由你来写：用 Trident 统计单词。 */
public class WordCount {

    /** Returns each word with its new count. 返回每个单词和它的最新计数。 */
    public static Stream countWords(Stream lines, StateFactory state) {
        // Replace the next line: split, group, count. 替换下一行：拆分、分组、计数。
        throw new UnsupportedOperationException("countWords is not written yet");
    }

    /**
     * A Trident function: it gets one tuple, and may emit several.
     * Trident 的 function：收到一个 tuple，可以发出多个。
     */
    public static class Split extends BaseFunction {
        @Override
        public void execute(TridentTuple tuple, TridentCollector collector) {
            // Emit each word of the line. 发出这一行里的每个单词。
        }
    }

    /** The counts are in a file, so they outlive the worker. 计数保存在文件里，worker 崩溃后仍然存在。 */
    public static StateFactory createState(String file) {
        return (conf, metrics, partition, partitions) -> NonTransactionalMap.build(CheckpointMap.ofCounts(file));
    }
}
