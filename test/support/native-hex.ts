/** ethers converts hex text one byte at a time, also all the bytecode that tests deploy. Here Node does it. Import this before ethers. */
import { registerHooks } from 'node:module'

const REPLACEMENTS = [
  [
    /const result = new Uint8Array\(\(value\.length - 2\) \/ 2\);.*?return result;/s,
    "return new Uint8Array(Buffer.from(value.slice(2), 'hex'));",
  ],
  [/let result = "0x";.*?return result;/s, "return '0x' + Buffer.from(bytes).toString('hex');"],
] as const

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context)
    if (!url.endsWith('/ethers/lib.esm/utils/data.js')) return loaded
    const source = REPLACEMENTS.reduce((code, [slow, quick]) => code.replace(slow, quick), `${loaded.source}`)
    return { ...loaded, source }
  },
})
