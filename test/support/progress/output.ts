/** Finds new lines in what the processes of a test write: to their pipes, to their logs, and to the journal of a local chain. */
import type { ChildProcess } from 'node:child_process'
import { subscribe } from 'node:diagnostics_channel'
import { closeSync, fstatSync, openSync, readdirSync, readlinkSync, readSync } from 'node:fs'
import { unlessGone } from '../../../scripts/processor-time.ts'

/** Of each pipe and file, only this much of the newest output is looked at. */
const TAIL_BYTES = 16_384
const LOG = /\.(log|jsonl)$/

/** A line without what changes when it is only repeated: times, counts and short IDs. Hashes and addresses stay. */
const toPattern = (line: string) => line.replace(/(0x[\da-f]{40,})|[\da-f]*\d[\da-f]*/gi, (_, hash = '#') => hash)

const tails = new Map<object, string>()

// Listening for `data` would take the output from a test that begins to read later.
subscribe('child_process', message => {
  const { process: child } = message as { process: ChildProcess } // as Node's documentation has it
  queueMicrotask(() => {
    for (const stream of [child.stdout, child.stderr]) {
      if (!stream) continue
      const push = stream.push.bind(stream)
      stream.push = (chunk, encoding) => {
        if (chunk !== null) tails.set(stream, `${tails.get(stream) ?? ''}${chunk}`.slice(-TAIL_BYTES))
        return push(chunk, encoding)
      }
    }
  })
})

function listOpenLogs(pid: number): string[] {
  const descriptors = unlessGone(() => readdirSync(`/proc/${pid}/fd`)) ?? []
  return descriptors.flatMap(fd => {
    const file = unlessGone(() => readlinkSync(`/proc/${pid}/fd/${fd}`)) ?? ''
    return LOG.test(file) ? [file] : []
  })
}

function readTail(file: string): string {
  const fd = openSync(file, 'r')
  try {
    const bytes = Buffer.alloc(TAIL_BYTES)
    const start = Math.max(0, fstatSync(fd).size - TAIL_BYTES)
    const text = bytes.toString('utf8', 0, readSync(fd, bytes, 0, TAIL_BYTES, start))
    return start > 0 ? text.slice(text.indexOf('\n') + 1) : text
  } finally {
    closeSync(fd)
  }
}

/** @returns a function that gives the lines whose like it has not seen before */
export function watchOutput(): (pids: readonly number[]) => string[] {
  const seen = new Set<string>()
  return pids => {
    const piped = [...tails.values()].map(text =>
      text.length < TAIL_BYTES ? text : text.slice(text.indexOf('\n') + 1),
    )
    tails.clear()
    const logged = [...new Set(pids.flatMap(listOpenLogs))].map(file => unlessGone(() => readTail(file)) ?? '')
    return [...piped, ...logged]
      .flatMap(text => text.match(/.+/g) ?? [])
      .filter(line => seen.size < seen.add(toPattern(line)).size)
  }
}
