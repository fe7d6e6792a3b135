import { Card } from '../../ui/layout.tsx'
import type { Priced } from '../engine/pricing.ts'
import { useStudioWords } from '../words.ts'

export function WordingCard({ wording: { language, paragraphs } }: Priced) {
  const { say } = useStudioWords()
  return (
    <Card title={say('wording.title')}>
      <div className="wording" lang={language} dir={language === 'ar' ? 'rtl' : 'ltr'} translate="no">
        {[...paragraphs.entries()].map(([n, text]) => (
          <p key={n}>{text}</p>
        ))}
      </div>
    </Card>
  )
}
