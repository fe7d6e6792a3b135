import { publishCard } from '@nexus/staking/committee/cards'
import { useState } from 'react'
import { ActionButton } from '../actions/action-form.tsx'
import { OpenFile } from '../ui/open-file.tsx'
import { useStakingWords } from './words.ts'

export function PublishCard({ changed }: { changed?: () => void }) {
  const { say } = useStakingWords()
  const [text, setText] = useState('')
  const card = (
    <>
      <OpenFile label={say('card.file')} types=".json" opened={setText} />
      <input type="hidden" name="card" value={text} />
      <p role="status">{text && say('file.read')}</p>
    </>
  )
  return <ActionButton action={publishCard} controls={{ card }} {...(changed && { changed })} />
}
