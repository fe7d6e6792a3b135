/** The models of this site's sector packs, as `vite.config.ts` lists them. */
declare module 'virtual:models' {
  export const packed: readonly { pack: string; title: string; codeHash: string }[]
}
