import { readFileSync } from 'node:fs'

/** Returns files, commands and outputs that go beyond the manual's examples, in the same fenced blocks. */
export const readTranscript = (name: string): string => readFileSync(`test/support/transcripts/${name}.txt`, 'utf8')
