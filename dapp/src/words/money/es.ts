import type { MoneyMessages } from './en.ts'

export const es: MoneyMessages = {
  'send.with': 'Continuar con {wallet}',
  'send.no-wallet':
    'Este navegador no tiene billetera. Abra esta página en el navegador de una aplicación de billetera, o envíela a alguien que tenga una.',
  'send.look': 'Mire su billetera: le pide que confirme.',
  'send.step': 'Paso {step} de {steps}. Mire su billetera: le pide que confirme.',
  'send.sent': 'Enviado. Esperando a la blockchain. Puede cerrar esta página y volver.',
  'send.stay': 'Enviado. Esperando a la blockchain. Quédese en esta página: falta otro paso.',
  'send.explorer': 'Ver la transacción',
  'send.nothing-happens': '¿No pasa nada?',
  'send.unknown':
    'Esta página no sabe si su billetera lo envió. Mire la lista de transacciones en su billetera. Empiece de nuevo solo si no se envió o si se canceló.',
  'send.start-again': 'No se envió: empezar de nuevo',
  'send.more': 'Volver',
  'send.refused': 'Dijo que no en su billetera, así que no se envió.',
  'send.no-ether':
    'Esta cuenta tiene muy poco dinero para la tarifa de la red, así que no se envió. Elija otra cuenta en su billetera.',
  'send.not-accepted': 'La blockchain no lo acepta ahora, así que no se envió.',
  'send.failed': 'La blockchain lo rechazó después del envío. Solo se pagó la tarifa de la red.',
  'send.go-on': 'Continuar',
  'send.speed-up': 'La red lo tiene. Si tarda demasiado, acelérelo o cancélelo en su cartera: esta página lo nota.',
  'send.replaced': 'Usted canceló esto en su cartera, o envió otra cosa en su lugar. Solo se pagó la tarifa de la red.',
  'send.broken': 'No funcionó: {message}',

  'offers.intro':
    'Una aseguradora le envía una oferta por enlace o archivo. Abra el enlace o elija aquí el archivo. Se queda en su dispositivo.',
  'offers.file': 'Oferta de una aseguradora',
  'offers.none': 'Ahora no hay seguros en venta.',
  'offers.buy-by': 'hasta el {day}',
  'offers.price': 'cuesta {price}, en venta hasta el {day}',
  'offers.missing': 'Ofertas que ahora no se pueden mostrar: {missing}.',
  'offer.most': 'es lo máximo que paga este seguro',
  'offer.price': 'Precio',
  'offer.you-pay': 'Usted paga',
  'offer.holder': 'Los pagos van a',
  'offer.buy-by': 'En venta hasta',
  'offer.cancel': 'Cancelación',
  'offer.cancel-text':
    'Hasta el {until}, la cuenta que recibe los pagos puede cancelar y recupera {part}. Después recupera menos cada día, y nada desde el {end}.',
  'offer.no-cancel': 'No es posible.',
  'offer.ask': 'La aseguradora pone el precio. Pida una oferta e indique estas condiciones:',
  'offer.not-for-sale': 'No está en venta',
  'offer.withdrawn': 'La aseguradora ya no lo vende, o aún no lo publicó. Pregúntele.',
  'offer.bad':
    'Esta oferta no se puede leer, o se cambió después de que la aseguradora la firmara. No pague. Pida una nueva.',
  'offer.elsewhere':
    'Esta oferta es para otra blockchain u otros contratos que los de esta página. Pida a la aseguradora la página correcta.',
  'offer.unknown-pool': 'El dinero iría a un fondo que no está aprobado aquí. No pague.',
  'offer.expired': 'Esta oferta terminó el {day}. Pida una nueva a la aseguradora.',
  'buy.text':
    'Usted paga {price} y una pequeña tarifa de la red que muestra su billetera. Puede preguntarle dos veces: primero para dejar que el fondo tome exactamente este precio, y luego para comprar.',
  'buy.for-other': 'Usted paga, y otra persona recibe los pagos: {holder}. Este dinero no vuelve a usted.',
  'buy.no-wallet':
    'Este navegador no tiene billetera. Cualquiera que tenga una puede pagar este seguro: envíele esta página. Los pagos van igualmente a la cuenta de arriba.',
  'buy.too-little': 'Esta cuenta tiene {balance} y el precio es {price}. No se envió nada.',
  'buy.no-capital': 'El fondo tiene muy poco dinero libre para este seguro. No se pagó nada.',
  'buy.not-now': 'El fondo no vende este seguro ahora. No se pagó nada. Pida una nueva oferta a la aseguradora.',
  'buy.done': 'Usted pagó {price} y el seguro está comprado.',
  'buy.bought': 'Este seguro está comprado.',
  'buy.see': 'Ver el seguro',

  'cancel.title': 'Cancelar este seguro',
  'cancel.text':
    'Recupera {refund} y el seguro termina. Cuanto más tarde cancele, menos recupera. Solo paga la tarifa de la red.',
  'cancel.not-yours':
    'Solo puede cancelar la cuenta que recibe los pagos. No se envió nada. Elija esa cuenta en su billetera.',
  'cancel.done': 'El seguro está cancelado. {refund} llegaron a su cuenta.',

  'claim.intro':
    'Algunos seguros pertenecen a una lista de hogares, y cada uno recibe su parte del pago. Elija aquí la lista, o el archivo que le dio su cooperativa. Se queda en su dispositivo.',
  'claim.no-wallet-needed':
    'Un hogar no necesita billetera y no paga nada. Cualquiera que tenga una puede enviarle el dinero: un vecino, la cooperativa, la aseguradora. Solo puede ir a la cuenta del hogar.',
  'claim.file': 'Archivo con la lista o la parte',
  'claim.bad': 'Este archivo no tiene una lista ni una parte, o se cambió. Pídalo otra vez.',
  'claim.account': 'Cuenta de un hogar',
  'claim.not-in-list': 'Esta cuenta no está en la lista. Compruebe que esté completa.',
  'claim.all': 'Todos los hogares de esta lista: {households}',
  'claim.waits': 'esperan a este hogar. Aún no se enviaron.',
  'claim.paid': 'se enviaron a este hogar',
  'claim.nothing': 'Nada todavía',
  'claim.not-yet': 'El seguro aún no pagó nada a esta lista.',
  'claim.over': 'El plazo para cobrar terminó. El resto fue al fondo común.',
  'claim.to': 'Cuenta',
  'claim.until': 'Cobrar hasta',
  'claim.how': 'Hacer que se lo envíen',
  'claim.cost':
    'Quien lo envía paga solo la tarifa de la red, que muestra la billetera. Puede preguntar más de una vez.',
  'claim.all-paid': 'Ya se envió todo.',
  'claim.done': 'Llegó: {amount}. Hogares: {households}.',

  'beyond-bonds':
    'Seguros por {covers} dependen de los operadores que miden, y estos perderían fianzas de {bonds} por un resultado falso. Por eso sus fianzas solas no le protegen: alguien debe notar un resultado falso e impugnarlo a tiempo.',
  'pool.link': 'Fondo «{pool}»',
  'pool.capital': 'están en el fondo «{pool}»',
  'pool.senior': 'Sénior: soporta las pérdidas al final',
  'pool.junior': 'Júnior: soporta las pérdidas primero',
  'pool.locked': 'Guardado para seguros vendidos',
  'pool.free': 'Libre para nuevos seguros',
  'pool.leaving': 'Pedido de vuelta, aún sin pagar',
  'pool.open': 'La temporada {season} empieza el {day}. Hasta entonces, cualquiera puede poner dinero o sacarlo.',
  'pool.running': 'La temporada {season} dura hasta el {day}.',
  'pool.waiting': 'La temporada {season} terminó el {day}. Se están haciendo los últimos pagos.',
  'pool.give': 'Poner dinero',
  'pool.closed':
    'La temporada empezó, así que el fondo no acepta dinero ahora. Lo hará otra vez cuando esta temporada se haya pagado: el {day} o más tarde.',
  'pool.risk':
    'Usted gana una parte de lo que la gente paga por sus seguros. Si los seguros pagan, puede perder parte de su dinero, o todo.',
  'pool.until-season': 'Puede sacarlo de inmediato hasta el {start}. Después se queda hasta el {end} o más tiempo.',
  'pool.until-notice': 'Para recuperarlo, lo pide. Tarda {notice}, o más mientras los seguros lo necesiten.',
  'pool.layer': 'Riesgo',
  'pool.choose-senior': 'Sénior: soporta las pérdidas al final y gana menos',
  'pool.choose-junior': 'Júnior: soporta las pérdidas primero y gana más',
  'pool.amount': 'Cantidad',
  'amount.unreadable': 'Esto no se puede leer como cantidad. Escríbala así: {example}',
  'amount.too-much': '{most} como máximo.',
  'pool.no-amount': 'Escriba una cantidad mayor que 0.',
  'pool.too-little': 'Esta cuenta tiene solo {balance}. No se envió nada.',
  'pool.give-text':
    'Usted pone {amount} y paga una pequeña tarifa de la red que muestra su billetera. Puede preguntarle dos veces: primero para dejar que el fondo tome exactamente esta cantidad, y luego para ponerla.',
  'pool.given': 'Sus {amount} llegaron al fondo.',
  'pool.mine': 'Su dinero en este fondo',
  'pool.no-wallet': 'Para ver lo que es suyo, abra esta página en un navegador con billetera.',
  'pool.show-mine': 'Verlo con {wallet}',
  'pool.nothing': 'Esta cuenta no tiene nada que cobrar en este fondo.',
  'pool.has': 'Usted tiene {amount}',
  'pool.has-senior': 'Sénior: usted tiene {amount}',
  'pool.has-junior': 'Júnior: usted tiene {amount}',
  'pool.back': 'Cantidad que quiere sacar. Déjela vacía para sacar todo.',
  'pool.back-now': 'El dinero llega de inmediato. Paga solo la tarifa de la red. Su billetera pregunta dos veces.',
  'pool.back-later':
    'Lo pide ahora, y eso no se puede deshacer. Puede cobrarlo el {day} o más tarde. Hasta entonces aún puede ganar y perder. Paga solo la tarifa de la red.',
  'pool.not-so-much': 'Esta cuenta tiene menos que eso en el fondo. No se envió nada.',
  'pool.asked': 'Ya lo pidió. Puede cobrarlo aquí el {day} o más tarde.',
  'pool.is-leaving': 'Pedidos de vuelta: {amount}. Puede cobrarlos el {day} o más tarde.',
  'pool.collect-text': 'Listos: {amount}. Para cobrarlos paga solo la tarifa de la red.',
  'pool.collected': 'Llegaron a su cuenta: {amount}.',
  'pool.end': 'Terminar esta temporada',
  'pool.end-text':
    'La temporada acabó. Cuando alguien la termina aquí, cada uno puede retirar su dinero y se abre la siguiente. Cualquiera puede hacerlo. Solo paga la comisión de la red.',
  'pool.ended': 'La temporada terminó y la siguiente está abierta.',
}
