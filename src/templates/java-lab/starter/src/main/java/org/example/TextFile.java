package org.example;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.List;
import java.util.stream.Collectors;

/** Reads text in UTF-8, GBK or UTF-16, as Windows may save it. 读取 UTF-8、GBK 或 UTF-16 编码的文本。 */
final class TextFile {
    private static final int BYTE_ORDER_MARK = 0xFEFF;

    interface Source {
        InputStream open() throws IOException;
    }

    static List<String> readLines(String file) throws IOException {
        try (BufferedReader reader = open(file)) {
            return reader.lines().collect(Collectors.toList());
        }
    }

    static BufferedReader open(String file) throws IOException {
        return open(file, () -> Files.newInputStream(Paths.get(file)));
    }

    /** Uses the first encoding in which the whole text is valid. 使用第一种能完整解码该文本的编码。 */
    static BufferedReader open(String name, Source source) throws IOException {
        for (String encoding : new String[] {"UTF-8", "GB18030", "UTF-16LE", "UTF-16BE"}) {
            boolean hasMark;
            try (BufferedReader trial = decode(source, encoding)) {
                hasMark = trial.read() == BYTE_ORDER_MARK;
                trial.skip(Long.MAX_VALUE);
            } catch (CharacterCodingException invalid) {
                continue;
            }
            if (hasMark || !encoding.startsWith("UTF-16")) {
                BufferedReader reader = decode(source, encoding);
                reader.skip(hasMark ? 1 : 0);
                return reader;
            }
        }
        throw new IOException(name + " is not valid UTF-8, GBK or UTF-16");
    }

    private static BufferedReader decode(Source source, String encoding) throws IOException {
        return new BufferedReader(new InputStreamReader(source.open(), Charset.forName(encoding).newDecoder()));
    }
}
