import { sizeOf } from './title-size.ts'

/** The answer that a page gives, and the rest of its sentence. */
export const Headline = ({ title, lead, dir }: { title: string; lead: string; dir?: 'auto' }) => (
  <h1>
    <strong className={sizeOf(title)} dir={dir}>
      {title}
    </strong>{' '}
    <span>{lead}</span>
  </h1>
)
