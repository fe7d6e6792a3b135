import ar from '../../src/rail/words/ar.json' with { type: 'json' }
import en from '../../src/rail/words/en.json' with { type: 'json' }
import es from '../../src/rail/words/es.json' with { type: 'json' }
import fr from '../../src/rail/words/fr.json' with { type: 'json' }
import sw from '../../src/rail/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type RailMessages = typeof en
