import { describeJavaLabs } from "./describe-java-labs.ts";

describeJavaLabs(import.meta.filename);
