import { Loading } from './loading.tsx'
import { Problem } from './problem.tsx'

/** Stands in the place of something that has not been read yet, or could not be. */
export const Pending = ({ error, retry }: { error: unknown; retry(): void }) =>
  error ? <Problem error={error} retry={retry} /> : <Loading />
