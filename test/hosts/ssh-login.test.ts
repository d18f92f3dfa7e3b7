import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before, beforeEach, describe, it } from "node:test";
import { openSshHost, type SshHostOptions, setUpKeys } from "../../provision/index.ts";
import { type ErrorCode, isStormLabError, must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { inOrder, startProcess, timeouts, withDeadline } from "../kit/index.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { hostUser, type SshHostMachine, type SshHosts, startSshHosts } from "./ssh-hosts.ts";

describe("login over SSH", { skip: hostsSkipped }, () => {
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
  const { name: user, password } = hostUser;
  let lab: SshHosts;
  let node1: SshHostMachine;
  let home: string;
  let knownHosts: string;

  before(async () => {
    lab = await startSshHosts(3);
    node1 = must(lab.hosts[0], "node1");
    home = join(lab.localHome, "me");
    knownHosts = join(home, ".ssh", "known_hosts");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  /** Creates a user whose key the hosts accept, and who has the hosts in known_hosts. */
  beforeEach(() => {
    mkdirSync(join(home, ".ssh"), { recursive: true, mode: 0o700 });
    cpSync(join(lab.localHome, ".ssh"), join(home, ".ssh"), { recursive: true });
    writeFileSync(knownHosts, lab.hosts.map(({ address, hostKey }) => `${address} ${hostKey}\n`).join(""));
  });
  afterEach(() => rmSync(home, { recursive: true }));

  const buildOptions = (more: Partial<SshHostOptions> = {}): SshHostOptions => ({
    ...{ runtime, name: "node1", address: node1.address, user, localUser: { name: "me", home } },
    ...more,
  });
  const open = (more?: Partial<SshHostOptions>) => openSshHost(buildOptions(more));
  const expectRefusal = async (code: ErrorCode, more?: Partial<SshHostOptions>) => {
    const error: unknown = await open(more).then(
      (host) => host[Symbol.asyncDispose](),
      (thrown: unknown) => thrown,
    );
    assert.ok(isStormLabError(error, code), `${code} is not ${String(error)}`);
    assert.equal(error.exitCode, 9);
    return `${error.message}\n${error.why}\n${error.hint}`;
  };
  const forgetKeys = () => {
    for (const name of ["id_ed25519", "id_ed25519.pub"]) rmSync(join(home, ".ssh", name));
  };
  const generateOtherKey = (type: string, ...more: readonly string[]): string => {
    const file = join(home, ".ssh", `other_${type}`);
    execFileSync("ssh-keygen", ["-q", "-t", type, "-N", more[0] ?? "", "-f", file]);
    return file;
  };

  it("uses the user's default key", async () => {
    await using host = await open();
    assert.equal(host.address, node1.address);
    assert.equal(host.home, `/home/${user}/.storm-lab`);
    assert.equal((await host.run(["hostname"])).stdout, "node1\n");
  });

  it("reads missing settings from ~/.ssh/config, and connects through jump hosts", async () => {
    const [, node2, node3] = lab.hosts;
    const lines = [`Host last`, `HostName ${node3?.address}`, `User ${user}`, "ProxyJump first"];
    const jump = ["Host first", `HostName ${node2?.address}`, `User ${user}`];
    writeFileSync(join(home, ".ssh", "config"), `${[...lines, ...jump].join("\n")}\n`);
    await using host = await openSshHost({
      ...{ runtime, name: "node3", address: "last", localUser: { name: "me", home } },
    });
    const { stdout } = await host.run(["sh", "-c", "hostname; echo $SSH_CONNECTION"]);
    assert.match(stdout, new RegExp(`^node3\n${node2?.address} `));
  });

  it("reports which keys were refused, and which methods the host accepts", async () => {
    const other = generateOtherKey("ed25519");
    const text = await expectRefusal("SL-HOST-LOGIN", { identityFiles: [other] });
    assert.match(text, inOrder(`${other};`, "publickey, password"));
    writeFileSync(other, "not a key");
    assert.match(await expectRefusal("SL-HOST-LOGIN", { identityFiles: [other] }), inOrder(`${other} (`));
    forgetKeys();
    assert.match(await expectRefusal("SL-HOST-LOGIN"), /^[^/\n]*publickey, password$/m, "it names no key");
  });

  it("asks for a password when no key works, and again when it was wrong", async () => {
    forgetKeys();
    const prompts: unknown[] = [];
    const answers = ["wrong", password];
    await using host = await open({
      askSecret: async (secret) => {
        prompts.push(secret);
        return answers.shift() ?? null;
      },
    });
    assert.equal((await host.run(["id", "-un"])).stdout, `${user}\n`);
    const of = `${user}@${node1.address}`;
    assert.deepEqual(prompts, [
      { kind: "password", of, attempt: 1 },
      { kind: "password", of, attempt: 2 },
    ]);
    let attempts = 0;
    await expectRefusal("SL-HOST-LOGIN", { askSecret: async () => `wrong ${attempts++}` });
    assert.equal(attempts, 3);
  });

  it("says how to authorize a refused key when it asks for the password", async () => {
    cpSync(generateOtherKey("ed25519"), join(home, ".ssh", "id_ed25519"));
    const advice: unknown[] = [];
    await expectRefusal("SL-HOST-LOGIN", {
      askSecret: async (secret) => `wrong ${advice.push(secret.keyCopyCommand)}`,
    });
    assert.deepEqual(advice, [`ssh-copy-id -p 22 ${user}@${node1.address}`, undefined, undefined]);
  });

  it("unlocks a key that is protected by a passphrase", async () => {
    const locked = generateOtherKey("ecdsa", "open sesame");
    const keys = join(node1.disk, "home", user, ".ssh", "authorized_keys");
    const before = readFileSync(keys);
    appendFileSync(keys, readFileSync(`${locked}.pub`));
    await using host = await open({
      identityFiles: [locked],
      askSecret: async ({ kind, of }) => (kind === "passphrase" && of === locked ? "open sesame" : null),
    });
    assert.equal((await host.run(["true"])).code, 0);
    writeFileSync(keys, before);
  });

  it("uses keys from an SSH agent, and skips an agent that has died", async () => {
    const agentSocket = join(home, "agent");
    const key = join(home, ".ssh", "id_ed25519");
    const localUser = { name: "me", home, agentSocket };
    {
      await using agent = startProcess("ssh-agent", ["-D", "-a", agentSocket]);
      await agent.waitForLine(/SSH_AUTH_SOCK/, timeouts.reaction);
      execFileSync("ssh-add", ["-q", key], { env: { ...process.env, SSH_AUTH_SOCK: agentSocket }, stdio: "pipe" });
      await using host = await open({ localUser, identityFiles: ["none"] });
      assert.equal((await host.run(["true"])).code, 0);
    }
    assert.ok(existsSync(agentSocket), "as after a crash");
    await using host = await open({ localUser, identityFiles: ["none"], askSecret: async () => password });
    assert.equal((await host.run(["true"])).code, 0);
  });

  describe("a set-up that works with ssh", () => {
    const keygen = (...args: string[]) => execFileSync("ssh-keygen", ["-q", ...args], { stdio: "pipe" });
    const configure = (...lines: string[]) => writeFileSync(join(home, ".ssh", "config"), `${lines.join("\n")}\n`);
    const getKeysFile = () => join(node1.disk, "home", user, ".ssh", "authorized_keys");
    const logIn = async (more?: Partial<SshHostOptions>) => (await open(more))[Symbol.asyncDispose]();
    let authorized: Buffer;
    beforeEach(() => {
      authorized = readFileSync(getKeysFile());
    });
    afterEach(() => writeFileSync(getKeysFile(), authorized));

    for (const [type, passphrase] of [
      ["rsa", ""],
      ["ecdsa", "open sesame"],
    ] as const)
      it(`has a PKCS#8 key of type ${type}${passphrase && " with a passphrase"}`, async () => {
        const file = join(home, "pkcs8");
        keygen("-t", type, "-m", "PKCS8", "-N", passphrase, "-f", file);
        writeFileSync(getKeysFile(), readFileSync(`${file}.pub`));
        await logIn({
          identityFiles: [file],
          askSecret: async ({ kind }) => (kind === "passphrase" ? passphrase : null),
        });
      });

    for (const type of ["ed25519", "ecdsa", "rsa"])
      it(`has only a certificate for its ${type} key authorized`, async () => {
        const authority = join(home, ".ssh", "id_ed25519");
        const file = generateOtherKey(type);
        keygen("-s", authority, "-I", "me", "-n", user, `${file}.pub`);
        writeFileSync(getKeysFile(), `cert-authority ${readFileSync(`${authority}.pub`, "utf8")}`);
        await logIn({ identityFiles: [file] });
      });

    it("names its key with a variable, in single quotes, or under Match", async () => {
      const file = join(home, "my key");
      cpSync(join(home, ".ssh", "id_ed25519"), file);
      forgetKeys();
      const environment = { ...runtime.processes.environment, KEYS: home };
      configure(`IdentityFile "$\{KEYS}/my key"`);
      await logIn({ runtime: { ...runtime, processes: { ...runtime.processes, environment } } });
      configure(`IdentityFile '${file}'`);
      await logIn();
      configure(`Match host ${node1.address} user ${user}`, `IdentityFile "${file}"`);
      await logIn();
      await expectRefusal("SL-HOST-LOGIN", { user: "root" });
    });

    it("has a jump host that calls an unreachable target prohibited, as OpenSSH 7.4 does", async () => {
      const behind = { address: "unknown.invalid", jump: `${user}@${node1.address}` };
      writeFileSync(getKeysFile(), `permitopen="127.0.0.1:*" ${authorized}`);
      await expectRefusal("SL-HOST-UNREACHABLE", behind);
      writeFileSync(getKeysFile(), `no-port-forwarding ${authorized}`);
      await expectRefusal("SL-HOST-FORWARD", behind);
    });

    it("has more keys in its agent than the host lets it try", async () => {
      const agentSocket = join(home, "agent");
      const localUser = { name: "me", home, agentSocket };
      await using agent = startProcess("ssh-agent", ["-D", "-a", agentSocket]);
      await agent.waitForLine(/SSH_AUTH_SOCK/, timeouts.reaction);
      const wrong = [1, 2, 3, 4, 5, 6].map((number) => join(home, `wrong${number}`));
      for (const file of wrong) keygen("-t", "ed25519", "-N", "", "-f", file);
      const key = join(home, ".ssh", "id_ed25519");
      const env = { ...process.env, SSH_AUTH_SOCK: agentSocket };
      execFileSync("ssh-add", ["-q", ...wrong, key], { env, stdio: "pipe" });
      rmSync(key);
      configure("IdentitiesOnly yes", `IdentityFile ${key}.pub`);
      await logIn({ localUser });
      configure("PubkeyAuthentication no", "IdentityFile none");
      await logIn({ localUser, askSecret: async () => password });
    });
  });

  it("says that an expired password must be changed", async () => {
    const shadow = join(node1.disk, "..", "etc", "shadow");
    const before = readFileSync(shadow, "utf8");
    writeFileSync(shadow, before.replace(new RegExp(`^(${user}:[^:]*):\\d*`, "m"), "$1:0"));
    // Without PAM, sshd checks the age only of a password that was used.
    forgetKeys();
    await expectRefusal("SL-HOST-PASSWORD-EXPIRED", { askSecret: async () => password }).finally(() =>
      writeFileSync(shadow, before),
    );
  });

  it("works after the advised chmod if others can write to the home folder", async () => {
    await using earlier = await open();
    await earlier.run(["sh", "-c", "chmod -R go+w ~"]);
    const text = await expectRefusal("SL-HOST-LOGIN");
    await earlier.run(["sh", "-c", must(/`(chmod .*?)`/.exec(text)?.[1], text)]);
    await using _ = await open();
  });

  for (const shell of ["/bin/sh", "/usr/bin/zsh", "/usr/bin/fish"]) {
    const skip = existsSync(shell) ? false : `there is no ${shell}`;
    it(`passes args unchanged when the user's shell is ${shell}`, { skip }, async () => {
      node1.setShell(shell);
      try {
        await using host = await open();
        const args = ["it's", "$HOME \\ \\' \"", "two\nlines", "*", ""];
        const env = { STORM_LAB_TEST: "it's\n$HOME" };
        const script = 'printf "<%s>" "$STORM_LAB_TEST" "$@"; exit 3';
        const { code, stdout } = await host.run(["sh", "-c", script, "sh", ...args], { env });
        assert.deepEqual([code, stdout], [3, [env.STORM_LAB_TEST, ...args].map((arg) => `<${arg}>`).join("")]);
        const giveUp = new AbortController();
        const running = host.run(["sh", "-c", "echo up; sleep 1000"], {
          signal: giveUp.signal,
          onLine: () => giveUp.abort(),
        });
        await withDeadline(assert.rejects(running), timeouts.response, "the end of what was given up");
        assert.equal((await host.run(["sh", "-c", "ps ax | grep -c '[s]leep 1000'"])).stdout, "0\n");
      } finally {
        node1.setShell("/bin/bash");
      }
    });
  }

  describe("the first login to an unknown host", () => {
    const login = ["-o", "BatchMode=yes", "-o", "StrictHostKeyChecking=yes"];

    it("is refused unless the host's fingerprint is accepted", async () => {
      writeFileSync(knownHosts, "");
      assert.match(await expectRefusal("SL-HOST-KEY-UNKNOWN"), /SHA256:[\w+/]{43} \(ssh-ed25519\)/);
      await expectRefusal("SL-HOST-KEY-UNKNOWN", { acceptHostKey: async () => false });
      assert.equal(readFileSync(knownHosts, "utf8"), "");
    });

    const configure = (lines: string): void => {
      writeFileSync(knownHosts, "");
      writeFileSync(join(home, ".ssh", "config"), lines);
    };
    const unasked = { acceptHostKey: async () => assert.fail("nobody is asked") };
    const logInUnasked = async () => (await open(unasked))[Symbol.asyncDispose]();

    for (const mode of ["no", "accept-new"]) {
      it(`saves the key without a prompt with StrictHostKeyChecking ${mode}, and refuses a changed key`, async () => {
        configure(`StrictHostKeyChecking ${mode}\nHashKnownHosts no\n`);
        await logInUnasked();
        assert.ok(readFileSync(knownHosts, "utf8").startsWith(`${node1.address} ssh-ed25519 `));
        writeFileSync(knownHosts, `${node1.address} ${readFileSync(`${generateOtherKey("ed25519")}.pub`, "utf8")}`);
        await expectRefusal("SL-HOST-KEY-CHANGED", unasked);
      });
    }

    it("works after the advised ssh command with StrictHostKeyChecking yes", async () => {
      configure(`StrictHostKeyChecking yes\nUserKnownHostsFile ${knownHosts}\nIdentityFile ${home}/.ssh/id_ed25519\n`);
      const text = await expectRefusal("SL-HOST-KEY-UNKNOWN", unasked);
      const args = must(/: ssh (-o .*)/.exec(text)?.[1], text).split(" ");
      const sayYes = join(home, "say-yes");
      writeFileSync(sayYes, "#!/bin/sh\necho yes\n", { mode: 0o755 });
      const env = { ...process.env, SSH_ASKPASS: sayYes, SSH_ASKPASS_REQUIRE: "force" };
      execFileSync("ssh", ["-F", join(home, ".ssh", "config"), ...args], { env, stdio: "pipe" });
      await logInUnasked();
    });

    for (const file of ["/dev/null", "none"]) {
      it(`names UserKnownHostsFile ${file}, and works with the advised setting, as under Vagrant`, async () => {
        configure(`UserKnownHostsFile ${file}\n`);
        const text = await expectRefusal("SL-HOST-KEY-UNKNOWN", unasked);
        assert.ok(text.includes(`"UserKnownHostsFile ${file}"`), text);
        configure(`UserKnownHostsFile ${file}\n${must(/"(Strict.*?)"/.exec(text)?.[1], text)}\n`);
        await logInUnasked();
        await logInUnasked();
        assert.equal(readFileSync(knownHosts, "utf8"), "");
      });
    }

    for (const hashing of ["no", "yes"]) {
      it(`records the host key as OpenSSH does, with HashKnownHosts ${hashing}`, async () => {
        writeFileSync(knownHosts, "# no line end");
        writeFileSync(join(home, ".ssh", "config"), `HashKnownHosts ${hashing}\n`);
        const shown: string[] = [];
        const acceptHostKey: SshHostOptions["acceptHostKey"] = async ({ fingerprint }) => {
          shown.push(fingerprint);
          return true;
        };
        await (await open({ acceptHostKey }))[Symbol.asyncDispose]();
        await (await open({ acceptHostKey }))[Symbol.asyncDispose]();
        assert.equal(shown.length, 1);
        const key = join(node1.disk, "run", "host-key.pub");
        assert.ok(execFileSync("ssh-keygen", ["-lf", key], { encoding: "utf8" }).includes(must(shown[0], "it")));
        assert.equal(readFileSync(knownHosts, "utf8").includes(node1.address), hashing === "no");
        const files = ["-o", `UserKnownHostsFile=${knownHosts}`, "-i", join(home, ".ssh", "id_ed25519")];
        const args = ["-F", "none", ...login, ...files, `${user}@${node1.address}`, "hostname"];
        assert.equal(execFileSync("ssh", args, { encoding: "utf8" }), "node1\n");
      });
    }
  });

  it("is refused without a prompt when the host key has changed, and shows both fingerprints", async () => {
    const other = readFileSync(`${generateOtherKey("ed25519")}.pub`, "utf8");
    writeFileSync(knownHosts, `\n${node1.address} ${other}`);
    const failIfAsked = async () => assert.fail("nobody is asked");
    const text = await expectRefusal("SL-HOST-KEY-CHANGED", { acceptHostKey: failIfAsked, askSecret: failIfAsked });
    assert.equal(new Set(text.match(/SHA256:[\w+/]{43}/g)).size, 2);
    assert.ok(text.includes(`${knownHosts}:2`), text);
    const command = must(/ssh-keygen -f .*/.exec(text)?.[0], text);
    execFileSync("sh", ["-c", command], { stdio: "pipe" });
    await expectRefusal("SL-HOST-KEY-UNKNOWN");
    writeFileSync(knownHosts, `@revoked * ${node1.hostKey}\n${node1.address} ${node1.hostKey}\n`);
    assert.match(await expectRefusal("SL-HOST-KEY-CHANGED", { acceptHostKey: failIfAsked }), /revoked/);
  });

  it("needs no password after key setup, and fails again once the key is removed from the host", async () => {
    forgetKeys();
    rmSync(join(node1.disk, "home", user, ".ssh"), { recursive: true });
    let prompts = 0;
    const askSecret = async () => {
      prompts += 1;
      return password;
    };
    const { isNew, publicKey } = await setUpKeys(buildOptions({ askSecret }));
    assert.deepEqual([isNew, prompts], [true, 1]);
    assert.deepEqual(await setUpKeys(buildOptions({ askSecret })), { isNew: false, publicKey });
    assert.equal(prompts, 1);
    const keys = join(node1.disk, "home", user, ".ssh", "authorized_keys");
    assert.equal(readFileSync(keys, "utf8"), `${publicKey}\n`);
    assert.equal(statSync(keys).mode & 0o777, 0o600);
    assert.equal(statSync(join(home, ".ssh", "id_ed25519")).mode & 0o777, 0o600);
    writeFileSync(keys, "# another line\n");
    await expectRefusal("SL-HOST-LOGIN");
    assert.ok(existsSync(keys));
    cpSync(join(lab.localHome, ".ssh", "id_ed25519.pub"), keys);
  });
});
