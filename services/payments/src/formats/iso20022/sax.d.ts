/** The part of sax that we use, which brings no types. */
declare module 'sax' {
  interface Parser {
    line: number
    closedRoot: boolean
    onerror: (error: Error) => void
    ondoctype: () => void
    onopentag: (tag: { name: string; attributes: Record<string, string> }) => void
    ontext: (text: string) => void
    oncdata: (text: string) => void
    onclosetag: () => void
    write(text: string): Parser
    close(): Parser
  }
  const sax: { parser(isStrict: boolean): Parser }
  export = sax
}
