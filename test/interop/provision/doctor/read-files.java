// Reads each file of a folder with Apache's own parser, and writes "NAME ok" or "NAME ERROR" for each into the second argument.
// A .cfg is a zoo.cfg, a .yaml is a storm.yaml, and a .name holds the name of a class. Run with the jars of ZooKeeper and Storm.
import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Files;
import org.apache.storm.utils.Utils;
import org.apache.storm.validation.ConfigValidation;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;

class ReadFiles {
    public static void main(String[] args) throws Exception {
        try (PrintWriter out = new PrintWriter(args[1])) {
            for (File file : new File(args[0]).listFiles()) {
                String result = "ok";
                try {
                    read(file);
                } catch (Exception error) {
                    result = (error + " " + error.getCause()).replaceAll("\\s+", " ");
                }
                out.println(file.getName() + " " + result);
            }
        }
    }

    static void read(File file) throws Exception {
        if (file.getName().endsWith(".yaml")) {
            ConfigValidation.validateFields(Utils.findAndReadConfigFile(file.getPath(), false));
        } else if (file.getName().endsWith(".cfg")) {
            QuorumPeerConfig.setStandaloneEnabled(true);
            QuorumPeerConfig.setReconfigEnabled(false);
            new QuorumPeerConfig().parse(file.getPath());
        } else {
            Class.forName(Files.readString(file.toPath()), false, ReadFiles.class.getClassLoader());
        }
    }
}
