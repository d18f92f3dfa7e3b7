import { describeWizardToLabs } from "./wizard-to-labs.ts";

describeWizardToLabs("ssh", "java");
