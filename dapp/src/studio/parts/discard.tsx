import { Dialog } from '../../ui/dialog.tsx'
import { useStudioWords } from '../words.ts'

export function Discard({ confirmed }: { confirmed(): void }) {
  const { say } = useStudioWords()
  return (
    <Dialog button={say('studio.discard')}>
      <p>{say('studio.discard.sure')}</p>
      <button type="button" onClick={confirmed}>
        {say('studio.discard.yes')}
      </button>
    </Dialog>
  )
}
