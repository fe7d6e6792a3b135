import { splitDiscussion } from '@nexus/kit/published-text'
import { Markdown } from '../actions/markdown.tsx'
import { useRailWords } from '../rail/words.ts'

function hostOf(url: string): string | null {
  try {
    const { host, username, password } = new URL(url)
    return username === '' && password === '' ? host : null
  } catch {
    return null
  }
}

/** A proposer's text, and the link to its discussion by the name of its host. */
export function RationaleText({ text: whole }: { text: string }) {
  const { say } = useRailWords()
  const { text, url } = splitDiscussion(whole)
  const site = url && hostOf(url)
  return (
    <>
      <div className="reason">
        <Markdown text={site ? text : whole} />
      </div>
      {site && (
        <p>
          <a href={url} target="_blank" rel="noopener noreferrer nofollow ugc">
            {say('decision.discussion', { site })}
          </a>
        </p>
      )}
    </>
  )
}
