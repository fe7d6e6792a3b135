import { printable } from '@nexus/kit/printable'

/** Shows on a terminal how far a long calculation is, in one line that goes away at the end. */
export function lineProgress(output: NodeJS.WriteStream) {
  const write = (text: string) => {
    if (output.isTTY) output.write(`\r\u001b[K${text}`)
  }
  return {
    show: (name: string, n: number, all: number) => write(`${n + 1} of ${all}: ${printable(name)}`),
    end: () => write(''),
  }
}
