/** The words to draw, and how a guess is compared with one. */
export const words = `
  airplane, anchor, angel, apple, astronaut, backpack, balloon, banana, bathtub, beach, beard, bicycle, birthday cake,
  bridge, broom, butterfly, cactus, camel, camera, campfire, candle, carrot, castle, caterpillar, cheese, chimney, clock,
  cloud, clown, compass, crocodile, crown, diamond, dinosaur, dolphin, dragon, drum, elephant, envelope, feather,
  fire truck, fireworks, flamingo, flower, football, fountain, ghost, giraffe, glasses, guitar, hamburger, hammer, hammock,
  hedgehog, helicopter, hot dog, ice cream, igloo, island, jellyfish, kangaroo, kite, ladder, lemon, light bulb,
  lighthouse, lightning, lion, lollipop, magnet, mermaid, microphone, monkey, moon, mountain, mushroom, nest, ninja,
  palm tree, pancake, parachute, peacock, pencil, piano, pillow, pineapple, pirate, pizza, planet, popcorn, pumpkin,
  pyramid, rabbit, rainbow, robot, rocket, roller coaster, sailboat, sandwich, scarecrow, scissors, shark, sheep,
  skateboard, skeleton, snail, snake, snowman, sock, spaghetti, spider, strawberry, submarine, suitcase, sunflower, swing,
  sword, teapot, telescope, tent, toaster, toothbrush, tornado, tractor, traffic light, train, treasure, trophy, trumpet,
  turtle, umbrella, vampire, volcano, waterfall, watermelon, windmill, witch, zebra
`.split(",").map((word) => word.trim())

const letters = (text: string) => text.toLowerCase().replace(/[\s.,!?'-]/g, "")

/** Whether at most one letter is missing, extra or wrong. */
const isTypo = (a: string, b: string): boolean => {
  let same = 0
  while (same < a.length && a[same] === b[same]) same++
  return [[1, 0], [0, 1], [1, 1]].some(([inA, inB]) => a.slice(same + inA) === b.slice(same + inB))
}

/** Case, spaces and punctuation do not matter. */
export const judge = (guess: string, word: string): "right" | "close" | "wrong" => {
  const [given, wanted] = [letters(guess), letters(word)]
  if (given === wanted) return "right"
  return given.includes(wanted) || isTypo(given, wanted) ? "close" : "wrong"
}
