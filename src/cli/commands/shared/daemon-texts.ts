/** The texts of the commands that run or load a daemon. `texts.ts` includes them in the shared catalogue. */
import type { Catalogue } from "../../../platform/i18n/index.ts";

export const daemonTexts = {
  // zookeeper ensemble
  wroteServers: { en: "configured {count|server} in {folder}", zh: "已在 {folder} 下生成 {count} 台服务器的配置" },
  foundServers: { en: "found {count|server} in {folder}", zh: "在 {folder} 下找到 {count} 台服务器" },
  serverStopped: { en: "server {id} stopped", zh: "服务器 {id} 已停止" },
  serverDidNotRun: { en: "server {id} was not running", zh: "服务器 {id} 未在运行" },
  ctrlCStops: { en: "Press Ctrl-C to stop the servers", zh: "按 Ctrl-C 停止这些服务器" },
  connectTo: { en: "connect to {servers}", zh: "连接地址 {servers}" },
  leader: { en: "server {id} is the leader ({place})", zh: "服务器 {id} 是 leader（{place}）" },
  follower: { en: "server {id} is a follower ({place})", zh: "服务器 {id} 是 follower（{place}）" },
  observer: { en: "server {id} is an observer ({place})", zh: "服务器 {id} 是 observer（{place}）" },
  standalone: { en: "server {id} is standalone ({place})", zh: "服务器 {id} 以单机模式运行（{place}）" },
  looking: {
    en: "server {id} is running, but has no quorum (LOOKING; {place})",
    zh: "服务器 {id} 正在运行，但尚未达到过半数（LOOKING；{place}）",
  },
  serverIsStopped: { en: "server {id} is stopped ({place})", zh: "服务器 {id} 已停止（{place}）" },
  clientPort: { en: "client port {port}", zh: "客户端端口 {port}" },
  clientPortOf: { en: "client port {port}, process {pid}", zh: "客户端端口 {port}，进程 {pid}" },

  // foreground daemons, nodes
  daemonRuns: { en: "{name} is running; press Ctrl-C to stop", zh: "{name} 正在运行；按 Ctrl-C 停止" },
  serves: {
    en: "zookeeper is serving clients on port {port}; press Ctrl-C to stop",
    zh: "zookeeper 正在端口 {port} 上提供服务；按 Ctrl-C 停止",
  },
  servesNobody: {
    en: "zookeeper is not serving clients; press Ctrl-C to stop",
    zh: "zookeeper 未向客户端提供服务；按 Ctrl-C 停止",
  },
  looksForEnsemble: {
    en: "zookeeper server {id} is looking for its ensemble (client port {port}); press Ctrl-C to stop",
    zh: "zookeeper 服务器 {id} 正在寻找其他服务器，客户端端口 {port}；按 Ctrl-C 停止",
  },
  noWorkersRan: { en: "no workers were running", zh: "没有 worker 在运行" },
  endedWorkers: { en: "stopped the workers on ports {ports}", zh: "已停止端口 {ports} 上的 worker" },
  healthy: { en: "healthy", zh: "健康" },
  askingAgain: { en: "{what}; retrying every {seconds} s", zh: "{what}；每 {seconds} 秒重试一次" },

  // drpc bench
  answers: {
    en: "{name} is responding; calling it with {clients|client}",
    zh: "{name} 已响应，开始用 {clients} 个客户端调用",
  },
  calls: { en: "{calls|call}, {rate} per second", zh: "{calls} 次调用，每秒 {rate} 次" },
  latencies: {
    en: "p50 {p50} ms, p99 {p99} ms, max {max} ms",
    zh: "p50 {p50} 毫秒，p99 {p99} 毫秒，最长 {max} 毫秒",
  },
  callsFailed: { en: "{count} failed: {why}", zh: "{count} 次失败：{why}" },
} as const satisfies Catalogue;
