import ar from '../../src/round/words/ar.json' with { type: 'json' }
import en from '../../src/round/words/en.json' with { type: 'json' }
import es from '../../src/round/words/es.json' with { type: 'json' }
import fr from '../../src/round/words/fr.json' with { type: 'json' }
import sw from '../../src/round/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type RoundMessages = typeof en
