package stormlab.compiler;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import javax.tools.ToolProvider;
import stormlab.channel.Channel;
import stormlab.channel.Json;
import stormlab.channel.Message;

/** Serves {@code CompilerJvm} in resident-compiler.ts. Compilations share nothing but the compiler's warm code. */
public final class ResidentCompiler {
    private ResidentCompiler() {}

    public static void main(String[] args) throws Exception {
        Channel.open(new ByteArrayInputStream(new byte[0]), System.err);
        while (true) {
            Message call = Channel.receive();
            String[] options = call.<List<String>>getArgument(0).toArray(new String[0]);
            ByteArrayOutputStream output = new ByteArrayOutputStream();
            int code = ToolProvider.getSystemJavaCompiler().run(null, output, output, options);
            Channel.reply(call, Json.object("code", code, "output", output.toString("UTF-8")));
        }
    }
}
