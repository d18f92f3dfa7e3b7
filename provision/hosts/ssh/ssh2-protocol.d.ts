/** The functions of ssh2's protocol layer that library-internals.ts calls. */
declare module "ssh2/lib/protocol/utils.js" {
  const utils: {
    convertSignature(signature: Buffer, keyType: string): Buffer;
    sendPacket(protocol: object, packet: Buffer): boolean;
  };
  export = utils;
}
