import { describeWizardToLabs } from "./wizard-to-labs.ts";

describeWizardToLabs("containers", "java");
