/** The models of this site's sector packs, as `vite.config.ts` lists them. */
declare module 'virtual:models' {
  export const packed: readonly { pack: string; title: string; codeHash: string }[]
}

/** Their named sources. */
declare module 'virtual:sources' {
  export const packed: ReturnType<import('@nexus/evidence/packs/named-sources').Datasets['datasets']>
}
