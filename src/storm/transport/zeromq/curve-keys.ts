/**
 * The long-term keys of every server of requests. They are public on purpose: CURVE encrypts each connection with keys
 * of its own, which a recording doesn't reveal. So they hide the traffic, but don't prove who the server is.
 * Source: CurveZMQ (rfc.zeromq.org/spec/26), "Overall Operation".
 */
export const serverKeys = {
  publicKey: "fXdMad]KKhq-M7wPiN}L8s.5g64V$X<-$Bkj%.HE",
  secretKey: "YIjac^cH(81Qy>/zJbY^v7aV)8U2M$JumETIbThX",
} as const;
