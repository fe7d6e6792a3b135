import { Loading } from './loading.tsx'
import { Problem } from './problem.tsx'
import { retryAllFailed } from './read.ts'

/** Stands in the place of something that has not been read yet, or could not be. */
export function Pending({ error, retry }: { error: unknown; retry(): void }) {
  function retryAll(): void {
    retry()
    retryAllFailed()
  }
  return error ? <Problem error={error} retry={retryAll} /> : <Loading />
}
